import fs from 'node:fs';
import { runSeed, type Scenario } from 'barksim';
import { describe, expect, it } from 'vitest';
import { IS_NIGHTLY } from '../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- the tests of both packages skip in the same way
import { needPostgres, needRedis } from '../../servers/test/installed-servers.ts';
import { readBugs, ZOO_DIRECTORY } from '../src/service-zoo/catalog.ts';
import { countFoundIn100Seeds, PAGE, savedSeedOf, updatedPage } from '../src/service-zoo/results.ts';

const NEEDS = { postgres: needPostgres, redis: needRedis };

const bugs = readBugs();
const names = [...new Set(bugs.flatMap(({ name, twin }) => [name, twin]))];
const files = fs
  .readdirSync(ZOO_DIRECTORY, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.sim.mjs'))
  .map((file) => new URL(file, ZOO_DIRECTORY));
const modules: Record<string, Scenario>[] = await Promise.all(files.map(({ href }) => import(href)));
const scenarios = modules.flatMap((exported) => Object.values(exported));

describe('the service zoo', () => {
  it('has a scenario for each listed bug and twin, and no others', () => {
    expect(scenarios.map(({ name }) => name).toSorted()).toEqual(names.toSorted());
  });

  it('names no faults and no timeouts', () => {
    expect(files.filter((file) => /\b(faults|faultsEnd|timeouts)\b/.test(fs.readFileSync(file, 'utf8')))).toEqual([]);
  });

  // `npm run zoo:services -- --seeds 0 --write` updates the page.
  it('has the figures that its page and the README give', () => {
    expect(fs.readFileSync(PAGE, 'utf8')).toBe(updatedPage(bugs));
    const readme = fs.readFileSync(new URL('../../../README.md', import.meta.url), 'utf8');
    const [, planted, found] = /Of (\d+) \[bugs that we planted.*?100 seeds find (\d+)/s.exec(readme) ?? [];
    expect([planted, found].map(Number)).toEqual([bugs.length, countFoundIn100Seeds(bugs)]);
  });

  // Before a merge, each program runs once: a twin here, and a bug with its saved seed.
  const passing = names.filter((name) => {
    const bug = bugs.find((each) => each.name === name);
    return bug === undefined || (IS_NIGHTLY && bug.needsNoFault !== true);
  });

  it.for(passing)('passes %s without faults', async (wanted, context) => {
    const { server } = bugs.find(({ name, twin }) => [name, twin].includes(wanted))!;
    if (server !== undefined) NEEDS[server](context);
    const scenario = scenarios.find(({ name }) => name === wanted)!;
    const { verdict, violations } = await runSeed(scenario, 'no-faults');
    expect({ verdict, violations }).toEqual({ verdict: 'pass', violations: [] });
  });

  // If runs have changed on purpose, `npm run zoo:services -- NAME --write` records another seed.
  it.for(bugs)('shows $name in its saved seed', async ({ name, properties, server }, context) => {
    if (server !== undefined) NEEDS[server](context);
    const { violations } = await runSeed(
      scenarios.find((scenario) => scenario.name === name)!,
      savedSeedOf(name)!,
    );
    expect(violations.filter(({ property }) => properties.includes(property))).not.toEqual([]);
  });
});
