/** Ordinary scenarios find the mistakes of stores that keep their data in files. */
import { runSeed, type Scenario } from 'barksim';
import { expect, it } from 'vitest';
import { sized } from '../../../testing/test-kit.ts';
import { published as fastWriteAtomic } from '../entries/fast-write-atomic/entry.sim.ts';
import * as stores from './stores/stores.sim.ts';

const EMPTY = /corrupt: SyntaxError: Unexpected end/;
const CUT = /corrupt: SyntaxError: Unterminated string/;
const LOST = /a confirmed value is lost/;

/** If runs have changed on purpose, `barksim fuzz` on the scenario's file finds a new seed. */
const BUGS: readonly (readonly [claim: string, Scenario, RegExp, seed: number])[] = [
  ['a store that overwrites its only copy loses it in a kill', stores.overwrite, EMPTY, 14],
  ['a rename survives a power loss without its data', stores.noSync, EMPTY, 0],
  ['a power loss undoes a rename if the directory is not synced', stores.noDirectorySync, LOST, 1],
  ['a store that ignores how much a write has written keeps a part', stores.shortWrite, CUT, 28],
  ['fast-write-atomic writes a part twice after a short write', fastWriteAtomic, /bytes instead of 10000/, 0],
  ['NeDB loses a document that it has confirmed after a failed one', stores.nedb, LOST, 19],
];

async function seenIn(scenario: Scenario, seed: number): Promise<string[]> {
  return (await runSeed(scenario, String(seed))).violations.map(({ seen }) => seen);
}

it.each(BUGS)('%s', async (_claim, scenario, wanted, seed) => {
  expect(await seenIn(scenario, seed)).toContainEqual(expect.stringMatching(wanted));
});

it('a store that syncs its whole file and its directory survives all these faults', async () => {
  for (let seed = 0; seed < sized(10, 100); seed += 1) expect(await seenIn(stores.correct, seed)).toEqual([]);
});
