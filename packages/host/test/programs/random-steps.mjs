/**
 * Runs random steps on the real disk, and records them in the history for `checkRecovery`. It runs as a simulated
 * process in packages/barkfs/sim/disk.sim.ts.
 */
import { randomBytes, randomInt } from 'node:crypto';
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { history, sometimes } from 'barksim/inside';
import { claimDisk } from '../../src/disk/disk-label.ts';
import { RealDisk } from '../../src/disk/real-disk.ts';
import { openMonotonicClock, THIS_MACHINE } from '../../src/monotonic-clock.ts';
import { contentsOf, NAMES, OPERATIONS, runStep } from '../disk-steps.ts';

const NODE = { name: 'node', cluster: { nodes: [{ name: 'node' }] }, directory: '/data/node' };
/** The wall clock is stuck, so only the clock's file can keep time from going backward. */
const MACHINE = { ...THIS_MACHINE, wallMicros: () => 0 };
const OWNER = {
  onPrefetched() {},
  onSynced() {},
  onFailure(error) {
    console.error(error.cause);
    process.exit(1);
  },
};
const KINDS = Object.keys(OPERATIONS).filter((kind) => kind !== 'appendLarge');

const pick = (items) => items[randomInt(items.length)];

function drawStep(disk, kind) {
  const name = pick(NAMES);
  const { firstIndex, lastIndex } = disk.log(name);
  const isOnFile = ['write', 'read', 'truncate'].includes(kind);
  const number = isOnFile ? randomInt(disk.file(name).length + 100) : randomInt(firstIndex, lastIndex + 3);
  return [kind, name, number, randomBytes(pick([2, 2, 30, 400, isOnFile ? 2_500 : 30])).toString('hex')];
}

function runRandomStep(disk, kind) {
  if (kind === 'sync') {
    const id = history.invoke({ f: 'sync' });
    return disk.whenDurable(() => history.ok(id, null));
  }
  const step = drawStep(disk, kind);
  const id = history.invoke({ f: kind, step });
  const result = runStep(disk, step);
  if (result === 'EIO' || result === 'ENOSPC') history.fail(id, result);
  else history.ok(id, result);
}

// Faults only start once a node has booted, but they should hit the creation of the disk too.
await sleep(1);
await claimDisk(NODE);
// Closing the disk doesn't sync it, so each round recovers as if the process had been killed.
for (;;) {
  const id = history.invoke({ f: 'recover' });
  const disk = new RealDisk(NODE.directory, OWNER, pick([100, 1_000, 100_000]));
  const nowMicros = openMonotonicClock(`${NODE.directory}/clock`, MACHINE)();
  history.ok(id, { contents: contentsOf(disk), nowMicros });
  if (!fs.existsSync(`${NODE.directory}/journal/${'0'.repeat(16)}`)) sometimes('a segment was removed');
  // Each round leaves out many kinds of steps, because one sync can hide the absence of another.
  const kinds = KINDS.filter(() => randomInt(4) === 0);
  kinds.push(pick(['write', 'remove', 'append']), pick(['sync', 'barrier']));
  for (let left = randomInt(1, 6); left > 0; left -= 1) {
    await sleep(pick([1, 1, 20, 200]));
    for (let burst = randomInt(1, 5); burst > 0; burst -= 1) runRandomStep(disk, pick(kinds));
  }
  await sleep(pick([1, 200]));
  await disk.close();
}
