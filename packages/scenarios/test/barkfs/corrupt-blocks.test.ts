/** Stores a four-block chunk on three chunk servers, then corrupts selected blocks. */
import type { BarkfsOptions, ClientOperation } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, SECOND, type Fault, type OperationRecord } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { makeBarkfsPrograms } from '../../src/barkfs/programs.ts';
import type { ScriptStep } from '../../src/barkfs/workload/workload.ts';
import { barkfsZoo } from '../../src/barkfs/zoo/index.ts';
import { perform, results, runScripts, wait, waitUntil } from './script-runs.ts';

const BLOCK_BYTES = 64;
const DATA = ['a', 'b', 'c', 'd'].map((letter) => letter.repeat(BLOCK_BYTES)).join('');
const SERVERS = [1, 2, 3];
const ROT_MICROS = 1_500 * MILLISECOND;

const read = (offset = 0, length = DATA.length): ScriptStep => perform({ f: 'read', path: '/a', offset, length });
const verify = (server: number): ScriptStep => perform({ f: 'verify', server, isStart: true });
const report = perform({ f: 'report', subject: 'damaged-files' });
const durationOf = (record: OperationRecord): number => record.returnedAtMicros - record.invokedAtMicros;

interface Variant {
  readonly bugId?: string;
  readonly options?: Partial<BarkfsOptions>;
}

describe.each<BarkfsOptions['consistency']>(['paper', 'strict'])('with %s reads', (consistency) => {
  /** Corrupts the blocks listed for each server, then runs `steps` and returns their operations. */
  function run(
    blocks: number[][],
    steps: ScriptStep[],
    faults: Fault[] = [],
    { bugId, options }: Variant = {},
  ): readonly OperationRecord[] {
    const bug = barkfsZoo.find(({ id }) => id === bugId);
    const programs = makeBarkfsPrograms({
      ...bug,
      wrapChunkServer: (server) => ({
        ...server,
        onTimer(state, timer, host) {
          const sinceMicros = host.clock.monotonic() - ROT_MICROS;
          if (timer.type === 'tick' && sinceMicros >= 0 && sinceMicros < state.options.heartbeatMicros) {
            for (const block of blocks[SERVERS.indexOf(host.id)] ?? [])
              host.disk.file(state.replicas.get(1)!.file).write(block * BLOCK_BYTES, new Uint8Array(1));
          }
          server.onTimer(state, timer, host);
        },
      }),
    });
    // These faults don't match any file. They only tell the checks that the disks are faulty.
    const rot = SERVERS.map((node): Fault => ({ kind: 'bit-rot', node, filePrefix: 'none', at: ROT_MICROS }));
    const store: ClientOperation[] = [
      { f: 'create', path: '/a' },
      { f: 'write', path: '/a', offset: 0, data: DATA },
    ];
    const outcome = runScripts({
      scripts: [[...store.map(perform), waitUntil(2 * SECOND), ...steps]],
      programs,
      faults: [...rot, ...faults],
      settings: { chunkServerCount: SERVERS.length, options: { consistency, scrubMicros: 60 * SECOND, ...options } },
      durationMicros: 7 * SECOND,
    });
    expect(outcome.report.violations[0]?.property).toBe(bug?.expectedProperties[0]);
    return outcome.operations[0]?.slice(store.length) ?? [];
  }

  const ONE_COPY_OF_EACH = [
    [0, 1],
    [1, 2],
    [0, 2],
  ];

  it('a chunk is read and repaired if each block is intact on one replica', () => {
    const operations = run(ONE_COPY_OF_EACH, [read(), ...SERVERS.map(verify), wait(2 * SECOND), report, read()]);
    expect(operations[0]!.result).toMatchObject({ data: DATA });
    expect(results(operations).slice(-2)).toMatchObject([{ report: [] }, { data: DATA }]);
  });

  it('barkfs/intact-blocks-read is violated if one bad block invalidates its whole replica', () => {
    const [operation] = run(ONE_COPY_OF_EACH, [read()], [], { bugId: 'S8' });
    expect(operation?.outcome).not.toBe('ok');
  });

  it('the first replica found to be corrupt stays usable after the others are fenced', () => {
    const operations = run(ONE_COPY_OF_EACH, [verify(1), wait(2 * SECOND), report, read()]);
    expect(results(operations).slice(1)).toMatchObject([{ report: [] }, { data: DATA }]);
  });

  it('a read of an intact block waits for crashed servers even if another block is lost', () => {
    const outage: Fault = { kind: 'crash', nodes: SERVERS, at: 2_600 * MILLISECOND, until: 4_600 * MILLISECOND };
    const steps = [...SERVERS.map(verify), waitUntil(4_500 * MILLISECOND)];
    const operations = run([[0], [0], [0]], [...steps, read(BLOCK_BYTES, 4)], [outage]);
    expect(operations.at(-1)!.result).toMatchObject({ data: 'bbbb' });
  });

  it('reads of a lost block fail once its clone has timed out, while other reads succeed', () => {
    const write = perform({ f: 'write', path: '/a', offset: 0, data: 'woof' });
    const stat = perform({ f: 'stat', path: '/a' });
    const operations = run(
      [[0, 3], [3], [1, 3]],
      [read(), read(0, 3 * BLOCK_BYTES), stat, read(3 * BLOCK_BYTES, 1), write, report],
    );
    expect(results(operations)).toMatchObject([
      'EIO',
      { data: DATA.slice(0, 3 * BLOCK_BYTES) },
      { size: DATA.length },
      'EIO',
      'EIO',
      { report: [{ path: '/a', damage: 'lost' }] },
    ]);
    expect(Math.max(...operations.map(durationOf))).toBeLessThan(2 * SECOND);
  });

  it('a snapshot succeeds although a leased chunk has a lost block', () => {
    // The master learns of all the corruption at once, so it never starts a repair, which would end the lease.
    const crash: Fault = { kind: 'crash', nodes: [0], at: ROT_MICROS, until: 2 * SECOND };
    const steps = [waitUntil(3 * SECOND), perform({ f: 'snapshot', path: '/a', to: '/b' })];
    const [snapshot] = run([[0], [0], [0]], steps, [crash], { options: { scrubMicros: 100 * MILLISECOND } });
    expect(snapshot!.outcome).toBe('ok');
  });

  it('a read waits for a crashed server that has the block', () => {
    const crash: Fault = { kind: 'crash', nodes: [3], at: 1_800 * MILLISECOND, until: 5 * SECOND };
    const [operation] = run([[1], [1], [2]], [read()], [crash]);
    expect(operation!.result).toMatchObject({ data: DATA });
  });

  it('a replica that only missed a fence can still supply a block', () => {
    const crash: Fault = { kind: 'crash', nodes: [3], at: 1_800 * MILLISECOND, until: 4 * SECOND };
    const snapshot = perform({ f: 'snapshot', path: '/a', to: '/b' });
    const operations = run([[1], [1], []], [snapshot, read()], [crash]);
    expect(operations[1]!.result).toMatchObject({ data: DATA });
  });

  it('a replica that heals while it is cut off supplies the block that the master gave up on', () => {
    // Replaying its log at boot overwrites the corrupt block.
    const restart: Fault = { kind: 'crash', nodes: [3], at: 2_400 * MILLISECOND, until: 2_400 * MILLISECOND + 1 };
    const window = { at: 2_200 * MILLISECOND, until: 5 * SECOND };
    const partition: Fault = { kind: 'partition', groups: [[0], [2, 3]], ...window };
    const steps = [...SERVERS.map(verify), waitUntil(4 * SECOND), read(BLOCK_BYTES, 4), waitUntil(6 * SECOND), read()];
    const operations = run([[0], [0], [0]], steps, [partition, restart]);
    expect(results(operations).slice(-2)).toMatchObject([{ data: 'bbbb' }, { data: DATA }]);
  });

  it('a lost block is blamed on the disks, even if only one server adopts two fences in a row', () => {
    const faults: Fault[] = [
      { kind: 'partition', groups: [[0], [2, 3]], at: 2_200 * MILLISECOND, until: 4_500 * MILLISECOND },
      // These servers have just enough time to register again, but not to adopt the next version.
      { kind: 'partition', groups: [[0], [2, 3]], at: 4_530 * MILLISECOND, until: 6 * SECOND },
    ];
    const steps = [...SERVERS.map(verify), waitUntil(4 * SECOND), read(2 * BLOCK_BYTES, 4)];
    // Until a checkpoint, the log has a second copy of every block.
    const options = { checkpointMicros: 300 * MILLISECOND };
    expect(run([[0], [0], [0]], steps, faults, { options }).at(-1)!.result).toMatchObject({ data: 'cccc' });
  });

  it('a client reads a repaired block, even if its cached location says that the block is lost', () => {
    const restart: Fault = { kind: 'crash', nodes: [3], at: 3_050 * MILLISECOND, until: 3_050 * MILLISECOND + 1 };
    const steps = [
      ...SERVERS.map(verify),
      waitUntil(3 * SECOND),
      read(BLOCK_BYTES, 4),
      wait(300 * MILLISECOND),
      read(),
    ];
    const operations = run([[0], [0], [0]], steps, [restart]);
    expect(results(operations).slice(-2)).toMatchObject([{ data: 'bbbb' }, { data: DATA }]);
  });

  it('a read fails immediately if every disk holding the chunk was replaced', () => {
    const wipe: Fault = { kind: 'wipe-disk', nodes: SERVERS, at: 1_700 * MILLISECOND, until: 1_800 * MILLISECOND };
    const [operation] = run([], [read()], [wipe]);
    expect(operation!.result).toBe('EIO');
    expect(durationOf(operation!)).toBeLessThan(SECOND);
  });
});
