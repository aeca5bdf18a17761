import fs from 'node:fs';
import { runSeed, type Scenario } from 'barksim';
import { describe, expect, it } from 'vitest';
import { IS_NIGHTLY } from '../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- both packages' tests share the same skip logic
import { needPostgres, needRedis } from '../../servers/test/installed-servers.ts';
import { readBugs, ZOO_DIRECTORY } from '../src/service-zoo/catalog.ts';
import { countFoundIn100Seeds, PAGE, savedSeedOf, updatedPage } from '../src/service-zoo/results.ts';

const NEEDS = { postgres: needPostgres, redis: needRedis };

const bugs = readBugs();
const names = [...new Set(bugs.flatMap(({ name, control }) => [name, control]))];
const files = fs
  .readdirSync(ZOO_DIRECTORY, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.sim.mjs'))
  .map((file) => new URL(file, ZOO_DIRECTORY));
const modules: Record<string, Scenario>[] = await Promise.all(files.map(({ href }) => import(href)));
const scenarios = modules.flatMap((exported) => Object.values(exported));

describe('the service zoo', () => {
  it('has a scenario for each listed bug and control, and no others', () => {
    expect(scenarios.map(({ name }) => name).toSorted()).toEqual(names.toSorted());
  });

  it('does not configure faults or timeouts', () => {
    expect(files.filter((file) => /\b(faults|faultsEnd|timeouts)\b/.test(fs.readFileSync(file, 'utf8')))).toEqual([]);
  });

  // `npm run zoo:services -- --seeds 0 --write` updates the page.
  it('matches the figures in its docs page and the README', () => {
    expect(fs.readFileSync(PAGE, 'utf8')).toBe(updatedPage(bugs));
    const readme = fs.readFileSync(new URL('../../../README.md', import.meta.url), 'utf8');
    const [, found, planted] = /100 seeds, barksim finds (\d+) of the (\d+)\s+\[bugs/.exec(readme) ?? [];
    expect([planted, found].map(Number)).toEqual([bugs.length, countFoundIn100Seeds(bugs)]);
  });

  // Pre-merge tests run each program once: controls here, and bugs with their saved seeds below.
  const passing = names.filter((name) => {
    const bug = bugs.find((each) => each.name === name);
    return bug === undefined || (IS_NIGHTLY && bug.needsNoFault !== true);
  });

  it.for(passing)('passes %s without faults', async (wanted, context) => {
    const { server } = bugs.find(({ name, control }) => [name, control].includes(wanted))!;
    if (server !== undefined) NEEDS[server](context);
    const scenario = scenarios.find(({ name }) => name === wanted)!;
    const { verdict, violations } = await runSeed(scenario, 'no-faults');
    expect({ verdict, violations }).toEqual({ verdict: 'pass', violations: [] });
  });

  // If you changed runs on purpose, save a new seed with `npm run zoo:services -- NAME --write`.
  it.for(bugs)('reproduces $name with its saved seed', async ({ name, properties, server }, context) => {
    if (server !== undefined) NEEDS[server](context);
    const { violations } = await runSeed(
      scenarios.find((scenario) => scenario.name === name)!,
      savedSeedOf(name)!,
    );
    expect(violations.filter(({ property }) => properties.includes(property))).not.toEqual([]);
  });
});
