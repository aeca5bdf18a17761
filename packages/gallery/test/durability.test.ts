/** Ordinary scenarios find the mistakes of stores that keep their data in files. */
import { runSeed, type Scenario } from 'barksim';
import { expect, it } from 'vitest';
import { sized, SLOW } from '../../../test-kit.ts';
import { published as fastWriteAtomic } from '../entries/fast-write-atomic/entry.sim.ts';
import * as stores from './stores/stores.sim.ts';

const EMPTY = /corrupt: SyntaxError: Unexpected end/;
const CUT = /corrupt: SyntaxError: Unterminated string/;
const LOST = /a confirmed value is lost/;

const BUGS: readonly (readonly [claim: string, Scenario, RegExp])[] = [
  ['a store that overwrites its only copy loses it in a kill', stores.overwrite, EMPTY],
  ['a rename survives a power loss without its data', stores.noSync, EMPTY],
  ['a power loss undoes a rename if the directory is not synced', stores.noDirectorySync, LOST],
  ['a store that ignores how much a write has written keeps a part', stores.shortWrite, CUT],
  ['fast-write-atomic writes a part twice after a short write', fastWriteAtomic, /bytes instead of 10000/],
  ['NeDB loses a document that it has confirmed after a failed one', stores.nedb, LOST],
];

/** Returns what the failing seeds have seen. Stops at the first one that sees `wanted`. */
async function search(scenario: Scenario, seeds: number, wanted?: RegExp): Promise<string[]> {
  const seen: string[] = [];
  for (let seed = 0; seed < seeds && !seen.some((text) => wanted?.test(text)); seed += 1) {
    const { violations } = await runSeed(scenario, String(seed));
    seen.push(...violations.map((violation) => violation.seen));
  }
  return seen;
}

it.each(BUGS)('%s', { ...SLOW, timeout: 0 }, async (_claim, scenario, wanted) => {
  expect(await search(scenario, 300, wanted)).toContainEqual(expect.stringMatching(wanted));
});

it('a store that syncs its whole file and its directory survives all these faults', { timeout: 0 }, async () => {
  expect(await search(stores.correct, sized(10, 100))).toEqual([]);
});
