import fs from 'node:fs';
import path from 'node:path';
import { runSeed, type Scenario } from 'barksim';
import { describe, expect, it } from 'vitest';
import { seedsBelow, StoredRuns } from '../../../testing/stored-runs.ts';
import { IS_NIGHTLY } from '../../../testing/test-kit.ts';
// oxlint-disable-next-line eslint/no-restricted-imports -- both packages' tests share the same skip logic
import { needPostgres, needRedis } from '../../servers/test/installed-servers.ts';
import { THIS_CHECKOUT } from '../src/project-copy.ts';
import { markdown } from '../src/script.ts';
import { readBugs, ZOO_DIRECTORY } from '../src/service-zoo/catalog.ts';

const NEEDS = { postgres: needPostgres, redis: needRedis };
const NO_FAULTS = 'no-faults';
const MAX_SEEDS = 1_000;

const seeds = new StoredRuns<string>(new URL('../golden/service-seeds.json', import.meta.url));
const bugs = readBugs();
const names = [...new Set(bugs.flatMap(({ name, control }) => [name, control]))];
const files = fs
  .readdirSync(ZOO_DIRECTORY, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.sim.mjs'))
  .map((file) => new URL(file, ZOO_DIRECTORY));
const modules: Record<string, Scenario>[] = await Promise.all(files.map(({ href }) => import(href)));
const scenarios = modules.flatMap((exported) => Object.values(exported));

function run(wanted: string, seed: string): ReturnType<typeof runSeed> {
  const scenario = scenarios.find(({ name }) => name === wanted)!;
  return runSeed(scenario, seed);
}

describe('the service zoo', () => {
  it('has a scenario for each listed bug and control, and no others', () => {
    expect(scenarios.map(({ name }) => name).toSorted()).toEqual(names.toSorted());
  });

  it('does not configure faults or timeouts', () => {
    expect(files.filter((file) => /\b(faults|faultsEnd|timeouts)\b/.test(fs.readFileSync(file, 'utf8')))).toEqual([]);
  });

  // Pre-merge tests run each program once: controls here, and bugs with their saved seeds below.
  const passing = names.filter((name) => {
    const bug = bugs.find((each) => each.name === name);
    return bug === undefined || (IS_NIGHTLY && bug.needsNoFault !== true);
  });

  it.for(passing)('passes %s without faults', async (wanted, context) => {
    const { server } = bugs.find(({ name, control }) => [name, control].includes(wanted))!;
    if (server !== undefined) NEEDS[server](context);
    const { verdict, violations } = await run(wanted, NO_FAULTS);
    expect({ verdict, violations }).toEqual({ verdict: 'pass', violations: [] });
  });

  it.for(bugs)('finds $name', async ({ name, control, properties, server, needsNoFault }, context) => {
    if (server !== undefined) NEEDS[server](context);
    await seeds.replay(context, name, {
      isShownBy: async (seed) =>
        (await run(name, seed)).violations.some(({ property }) => properties.includes(property)),
      candidates: () => [...(needsNoFault === true ? [NO_FAULTS] : []), ...seedsBelow(MAX_SEEDS)],
      controlOf: (seed) => run(control, seed),
    });
  });

  it('matches the figures in its docs page and the README', async () => {
    const stored = seeds.read();
    const found = bugs.filter(({ name }) => stored[name] === NO_FAULTS || Number(stored[name]) < 100).length;
    const rows = bugs.map(({ name, mistake, source }) => [`\`${name}\``, mistake, source, stored[name] ?? '']);
    const table = markdown(['bug', 'mistake', 'modeled on', 'seed'], rows).join('\n');
    const section = `\n\nThe first 100 seeds find ${found} of these ${bugs.length} bugs.\n\n${table}\n\n`;
    const parts = [
      ['docs/internals/service-zoo.md', /(?<=<!-- bugs: begin -->).*(?=<!-- bugs: end -->)/s, section],
      ['README.md', /(?<=100 seeds, barksim finds )\d+ of the \d+/, `${found} of the ${bugs.length}`],
    ] as const;
    for (const [name, part, text] of parts) {
      const file = path.join(THIS_CHECKOUT, name);
      const page = fs.readFileSync(file, 'utf8');
      expect(page).toMatch(part);
      await expect(page.replace(part, () => text)).toMatchFileSnapshot(file);
    }
  });
});
