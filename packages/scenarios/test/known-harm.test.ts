/** Checks that each bug's saved run still does harm. After a behavior change, run `npm run zoo:harm -- --save`. */
import { readFileSync } from 'node:fs';
import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sampled, SLOW } from '../../../testing/test-kit.ts';
import { scenarios } from '../src/catalog.ts';
import { HARMLESS_BUGS } from './harmless-bugs.ts';
import type { KnownHarms } from './known-bugs-page.ts';

const harms: KnownHarms = JSON.parse(readFileSync(new URL('./golden/known-harm.json', import.meta.url), 'utf8'));
const swarms = scenarios.filter(({ name }) => name.endsWith('/swarm'));

describe.each(swarms.map((swarm) => [swarm.name, swarm] as const))('%s', (_name, swarm) => {
  const ids = swarm.bugs.map(({ id }) => id).filter((id) => harms[id]);
  it.for(sampled(ids, 1))('does harm with bug %s', SLOW, (bug) => {
    const { seed, plan, harm } = harms[bug]!;
    expect(runSeed(swarm, seed, { bug, plan }).violations[0]?.harm).toBe(harm);
  });
});

it('has harmful runs for figure 8, a non-durable vote and a stale vote', () => {
  expect(['R1', 'E3', 'E5'].filter((id) => !harms[id])).toEqual([]);
});

it('each bug has a saved run, is listed as open, or has a reason why it is harmless', () => {
  const listed = [...Object.keys(harms), ...HARMLESS_BUGS.flatMap(({ bugs }) => bugs)];
  expect(listed.sort()).toEqual(swarms.flatMap(({ bugs }) => bugs.map(({ id }) => id)).sort());
});
