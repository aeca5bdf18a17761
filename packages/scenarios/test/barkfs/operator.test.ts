/** Tests the results of operator commands. */
import { REPLICA_FILE_PREFIX, type ClientOperation } from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, SECOND, type Fault, type OperationRecord } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import type { ScriptStep } from '../../src/barkfs/workload/workload.ts';
import { perform, results, runScripts, wait } from './script-runs.ts';

const store = (path: string): ScriptStep[] =>
  [{ f: 'create', path } as const, { f: 'write', path, offset: 0, data: 'woof' } as const].map(perform);

it('verification finds all corrupt replicas, and the report lists lost and degraded files', () => {
  const rot = (node: number, handle: number): Fault => ({
    kind: 'bit-rot',
    node,
    filePrefix: `${REPLICA_FILE_PREFIX}${handle}/`,
    at: 1_500 * MILLISECOND,
  });
  const verify = (isStart: boolean): ScriptStep[] => [1, 2].map((server) => perform({ f: 'verify', server, isStart }));
  const damaged = perform({ f: 'report', subject: 'damaged-files' });
  const { operations, report } = runScripts({
    scripts: [
      [
        ...store('/a'),
        ...store('/b'),
        wait(2 * SECOND),
        ...verify(true),
        wait(300 * MILLISECOND),
        ...verify(false),
        damaged,
      ],
    ],
    faults: [rot(1, 1), rot(2, 1)],
    settings: { chunkServerCount: 2, options: { scrubMicros: 60 * SECOND } },
    durationMicros: 4 * SECOND,
  });
  expect(report.violations).toEqual([]);
  const found = { replicasLeft: 0, corruptReplicas: 1 };
  const files = [
    { path: '/a', damage: 'lost' },
    { path: '/b', damage: 'degraded' },
  ];
  expect(results(operations[0]).slice(-3)).toEqual([found, found, { report: files }]);
});

it('replacing a master is idempotent and never changes the number of voters', () => {
  const replace = (leaving: number, joining: number): ClientOperation => ({ f: 'replace-master', leaving, joining });
  const steps = [replace(0, 1), replace(0, 1), replace(1, 2), replace(0, 1), replace(2, 2), replace(2, 3)];
  const { operations, report } = runScripts({
    scripts: [steps.map(perform)],
    settings: { masterCount: 3, chunkServerCount: 1, raft: { spareCount: 2 } },
    durationMicros: 6 * SECOND,
  });
  expect(report.violations).toEqual([]);
  const done = { done: true };
  expect(results(operations[0])).toEqual([done, done, done, 'EINVAL', 'EINVAL', 'EINVAL']);
});

it('a replacement stays committed if all masters restart just before the reply arrives', () => {
  const run = (faults: Fault[]) =>
    runScripts({
      scripts: [[perform({ f: 'replace-master', leaving: 0, joining: 2 })]],
      faults,
      settings: { masterCount: 3, chunkServerCount: 1, raft: { spareCount: 1 } },
      durationMicros: 4 * SECOND,
    });
  const [{ returnedAtMicros }] = run([]).operations[0] as [OperationRecord];
  const { operations, report } = run([
    { kind: 'crash', nodes: [0, 1, 2], at: returnedAtMicros - 1, until: returnedAtMicros },
  ]);
  expect(operations[0]).toMatchObject([{ outcome: 'ok', returnedAtMicros }]);
  expect(report.violations).toEqual([]);
});

it('a backup starts over if the leader is lost partway through', () => {
  const { operations, report } = runScripts({
    scripts: [[...store('/a'), { do: 'wait-until', micros: 2 * SECOND }, perform({ f: 'report', subject: 'backup' })]],
    faults: [{ kind: 'crash', nodes: ['leader'], at: 2 * SECOND + 10 * MILLISECOND }],
    settings: { masterCount: 3, chunkServerCount: 2, options: { chunkBytes: 16, checksumBlockBytes: 16 } },
    durationMicros: 4 * SECOND,
  });
  expect([report.violations, report.coverage['barkfs/report-restarted']]).toEqual([[], 1]);
  expect(results(operations[0]).at(-1)).toMatchObject({ report: { files: [{ chunks: [1] }] } });
});
