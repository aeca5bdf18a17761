/** Checks that each known bug's stored run still does harm. `npm run zoo:harm` measures how long a search takes. */
import { scenarios } from '@barksim/scenarios';
import { runSeed, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { StoredRuns } from '../../../../testing/stored-runs.ts';
import { sampled, SLOW } from '../../../../testing/test-kit.ts';
import { KNOWN_BUGS_FILE, readJson, type FailingSeeds } from '../../src/saved-results.ts';
import { HarmSearch, KNOWN_HARM_FILE, SEARCH_EVENTS, type HarmfulRun } from '../../src/zoo/harm-search.ts';
import { HARMLESS_BUGS } from './harmless-bugs.ts';
import { knownBugsPage } from './known-bugs-page.ts';

const OLD_PLAN_EVENTS = 300_000;

const seeds = readJson<FailingSeeds>(KNOWN_BUGS_FILE);
const harms = new StoredRuns<HarmfulRun>(KNOWN_HARM_FILE, { mayGiveUp: true });
const harmless = HARMLESS_BUGS.flatMap(({ bugs }) => bugs);
const swarms = scenarios.filter(({ name }) => name.endsWith('/swarm'));

/** Starts near the old run, whose settings and faults are known to suit the bug. */
function searchAgain(swarm: Scenario, bug: string, old: HarmfulRun | undefined): HarmfulRun[] {
  const search = new HarmSearch(swarm, bug);
  const nearby = old && (search.withPlan(old.plan, OLD_PLAN_EVENTS) ?? search.from(old, SEARCH_EVENTS / 2));
  const found = nearby ?? search.from({ seed: String(seeds[bug]?.seed ?? 0) }, SEARCH_EVENTS - search.events);
  return found === undefined ? [] : [found];
}

describe.each(swarms.map((swarm) => [swarm.name, swarm] as const))('%s', (_name, swarm) => {
  const harmful = swarm.bugs.map(({ id }) => id).filter((id) => !harmless.includes(id));
  it.for(sampled(harms.wanted(harmful), 1))('%s does harm', SLOW, async (bug, context) => {
    await harms.replay(context, bug, {
      isShownBy: ({ seed, plan, harm }) => runSeed(swarm, seed, { bug, plan }).violations[0]?.harm === harm,
      candidates: (old) => searchAgain(swarm, bug, old),
      controlOf: ({ seed, plan }) => runSeed(swarm, seed, { plan }),
    });
  });
});

it('has harmful runs for figure 8, a non-durable vote and a stale vote', () => {
  expect(harms.wanted(['R1', 'E3', 'E5'])).toHaveLength(3);
});

it('each bug has a stored run, is listed as open, or has a reason why it is harmless', () => {
  const listed = [...Object.keys(harms.read()), ...harmless];
  expect(listed.sort()).toEqual(swarms.flatMap(({ bugs }) => bugs.map(({ id }) => id)).sort());
});

it('the page of known bugs is up to date', async () => {
  const page = knownBugsPage(swarms, seeds, harms.read());
  await expect(page).toMatchFileSnapshot('../../../../docs/internals/known-bugs.md');
});
