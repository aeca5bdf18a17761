/** For each known bug, a seed that finds it. The tests of the scenarios keep them up to date. */
import { readFileSync } from 'node:fs';
import { findScenario } from '@barksim/scenarios';
import type { Scenario } from '@barksim/sim-core';
import { refuse } from './script.ts';

const SEEDS: Readonly<Record<string, { readonly scenario: string; readonly seed: number }>> = JSON.parse(
  readFileSync(new URL('../../scenarios/test/golden/known-bugs.json', import.meta.url), 'utf8'),
);

/** Returns the bugs that the user has named, or else the defaults. Refuses unknown bugs. */
export function chooseBugs(given: readonly string[], defaults = Object.keys(SEEDS)): readonly string[] {
  const unknown = given.find((bug) => !(bug in SEEDS));
  if (unknown !== undefined) refuse(`unknown bug "${unknown}": expected an id from \`barksim list --built-in\``);
  return given.length > 0 ? given : defaults;
}

export function failingRunOf(bug: string): { scenario: Scenario; seed: string } {
  const { scenario, seed } = SEEDS[bug]!;
  return { scenario: findScenario(scenario)!, seed: String(seed) };
}
