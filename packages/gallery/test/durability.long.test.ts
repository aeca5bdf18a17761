/** Checks that ordinary scenarios find durability bugs in file-backed stores. */
import { runSeed, type Scenario } from 'barksim';
import { expect, it } from 'vitest';
import { sized } from '../../../testing/test-kit.ts';
import { published as fastWriteAtomic } from '../entries/fast-write-atomic/entry.sim.ts';
import * as stores from './stores/stores.sim.ts';

const EMPTY = /corrupt: SyntaxError: Unexpected end/;
const CUT = /corrupt: SyntaxError: Unterminated string/;
const LOST = /a confirmed value is lost/;

/** If a seed stops failing after an intentional change, run `barksim fuzz` on the scenario file to find a new one. */
const BUGS: readonly (readonly [claim: string, Scenario, RegExp, seed: number])[] = [
  ['a store that overwrites its only copy loses it when killed', stores.overwrite, EMPTY, 14],
  ['a power loss can keep a rename but lose the unsynced data', stores.noSync, EMPTY, 0],
  ['a power loss undoes a rename if the directory is not synced', stores.noDirectorySync, LOST, 1],
  ['a store that ignores short writes saves a truncated file', stores.shortWrite, CUT, 28],
  ['fast-write-atomic duplicates data after a short write', fastWriteAtomic, /bytes instead of 10000/, 0],
  ['NeDB loses an acknowledged document that follows a failed insert', stores.nedb, LOST, 19],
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
