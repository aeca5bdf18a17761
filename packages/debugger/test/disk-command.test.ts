import { describe, expect, it } from 'vitest';
import type { Fault, NodeProgram, Scenario } from '@barksim/sim-core';
import { QUIET_LINK } from '@barksim/sim-core';
import { answerTo } from './support/debug-script.ts';

/** A node with a log, a cell and a file. Every 10 ms, it writes to the log and the file, and reads the log. */
const keeper: NodeProgram<object, never, { readonly type: 'tick' }, object> = {
  kind: 'keeper',
  messageTypes: [],
  timerTypes: ['tick'],
  start(host) {
    host.after(10_000, { type: 'tick' });
    if (host.disk.fileNames().length > 0) return {};
    host.disk.log('wal').append('first');
    host.disk.cell('name').write({ text: 'keeper' });
    host.disk.file('data').write(0, Uint8Array.from([1, 2, 3]));
    host.disk.sync();
    return {};
  },
  onMessage() {},
  onTimer(_state, _timer, host) {
    host.disk.file('data').write(3, new Uint8Array(20).fill(255));
    host.disk.log('wal').append('second');
    host.disk.log('wal').get(1);
    host.disk.sync();
  },
};

function target(...faults: Fault[]) {
  const scenario: Scenario = {
    name: 'test/keeper',
    summary: 'one node that keeps things',
    description: 'Only for tests.',
    durationMicros: 2_000_000,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: {}, faults }),
    build: () => ({
      nodes: [{ name: 'n1', program: keeper, options: {} }],
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 100, syncMaxMicros: 100 },
    }),
  };
  return { scenario, seed: '1' };
}

describe('disk', () => {
  it('shows files and their durable content', async () => {
    const answer = await answerTo(target(), 'next timer', 'disk n1');
    expect(answer.split('\n').slice(-2)).toEqual([
      '  file data  23 bytes  01 02 03 ff ff ff ff ff ff ff ff ff ff ff ff ff …',
      '    not durable; durable content: 3 bytes  01 02 03',
    ]);
  });

  it('shows damaged data, the fault, and what a read returns', async () => {
    const rotten = target(
      { kind: 'bit-rot', at: 5_000, node: 0, filePrefix: '' },
      { kind: 'bit-rot', failsReads: true, at: 6_000, node: 0, cellPrefix: '' },
    );
    const cell = /cell name {2}\{ text: 'keeper' \}\n {4}damaged \(bit-rot@6000\): EIO on read/;
    const file = /file data {2}3 bytes {2}01 02 03\n {4}damaged \(bit-rot@5000\): bytes \d to \d, reads as \w\w$/;
    expect(await answerTo(rotten, 'next bit-rot', 'next bit-rot', 'disk n1')).toMatch(
      new RegExp(`${cell.source}\n  ${file.source}`),
    );
    expect(
      await answerTo(target({ kind: 'bit-rot', at: 5_000, node: 0, logPrefix: '' }), 'next bit-rot', 'disk n1'),
    ).toContain("    1  'first'  (ECORRUPT on read: bit-rot@5000)");
  });

  it('shows writes that were lost despite a successful sync', async () => {
    const lied = target({ kind: 'sync-lies', at: 0, nodes: [0] });
    expect(await answerTo(lied, 'next sync', 'disk n1')).toContain(
      'n1: 3 writes are not durable (3 of them despite a sync that reported success)',
    );
  });
});

describe('a disk error', () => {
  it('stops the node, which then restarts', async () => {
    const rotten = target({ kind: 'bit-rot', failsReads: true, at: 5_000, node: 0, logPrefix: '' });
    expect(await answerTo(rotten, 'next timer')).toContain(
      "n1  stops after a disk error: EIO on read of log 'wal', record 1",
    );
    expect(await answerTo(rotten, 'next restart')).toMatch(/n1 {2}restarts\n.*n1 {2}boots/);
    expect(await answerTo(target({ kind: 'sync-fails', at: 0, nodes: [0] }), 'next sync')).toContain(
      'sync failed: its writes are lost',
    );
  });
});
