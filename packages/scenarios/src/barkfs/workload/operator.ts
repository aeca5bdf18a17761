/** An operator's workload. It runs one task at a time, using the same steps as the `barkfs` commands. */
import {
  hiddenPath,
  type ClientOperation,
  type DrainResult,
  type FileOutcome,
  type ReportResult,
  type VerifyResult,
} from '@barksim/barkfs-nodes/barkfs';
import { MILLISECOND, type Micros, type NodeId } from '@barksim/authoring';
import type { Host } from '@barksim/authoring/protocols';

export type OperatorTask =
  | { readonly do: 'replace'; readonly leaving: NodeId; readonly joining: NodeId }
  | { readonly do: 'drain'; readonly server: NodeId }
  | { readonly do: 'fsck'; readonly server: NodeId }
  | { readonly do: 'purge' | 'backup' };

/** A schedule of operator tasks, timed by the client's monotonic clock. After a restart, all tasks run again. */
export interface OperatorWorkload {
  readonly kind: 'operator';
  /** Each task starts at `atMicros` or when the previous task finishes, whichever is later. */
  readonly tasks: readonly (OperatorTask & { readonly atMicros: Micros })[];
  /** No task starts after this time. */
  readonly lastStartMicros: Micros;
  /** No operation starts after this time. */
  readonly stopAtMicros: Micros;
}

export interface OperatorProgress {
  task: number;
  /** The current task's next operation, or null if the task hasn't started. */
  next: ClientOperation | null;
}

type OperatorHost = Pick<Host, 'clock' | 'probe'>;

export const OPERATOR_PAUSE_MICROS = 100 * MILLISECOND;

/** Returns the next operation, a delay to wait first, or undefined if the operator is done. */
export function nextOperatorStep(
  { tasks, lastStartMicros, stopAtMicros }: OperatorWorkload,
  progress: OperatorProgress,
  { clock }: OperatorHost,
): ClientOperation | Micros | undefined {
  const task = tasks[progress.task];
  const now = clock.monotonic();
  if (task === undefined || now > (progress.next === null ? lastStartMicros : stopAtMicros)) return undefined;
  if (now < task.atMicros) return task.atMicros - now;
  progress.next ??= firstOperationOf(task);
  return { ...progress.next };
}

function firstOperationOf(task: OperatorTask): ClientOperation {
  switch (task.do) {
    case 'replace':
      return { f: 'replace-master', leaving: task.leaving, joining: task.joining };
    case 'drain':
      return { f: 'drain', server: task.server };
    case 'fsck':
      return { f: 'verify', server: task.server, isStart: true };
    case 'purge':
      return { f: 'report', subject: 'deleted-files' };
    case 'backup':
      return { f: 'report', subject: 'backup' };
  }
}

/** Advances the current task. A timed-out operation is retried, and any other error abandons the task. */
export function onOperatorOutcome(
  { tasks }: OperatorWorkload,
  progress: OperatorProgress,
  ended: FileOutcome,
  { probe }: OperatorHost,
): void {
  if (ended.outcome !== 'ok' && ended.errno === 'EAGAIN') return;
  progress.next = ended.outcome === 'ok' ? operationAfter(progress.next!, ended.result) : null;
  if (progress.next !== null) return;
  if (ended.outcome === 'ok') probe.sometimes(`barkfs/${tasks[progress.task]!.do}-task-done`);
  progress.task += 1;
}

/** Returns the task's next operation, or null if the task is done. */
function operationAfter(operation: ClientOperation, result: unknown): ClientOperation | null {
  if (operation.f === 'drain') return (result as DrainResult).replicasLeft === 0 ? null : operation;
  if (operation.f === 'verify') {
    const isDone = (result as VerifyResult).replicasLeft === 0;
    return isDone ? { f: 'report', subject: 'damaged-files' } : { ...operation, isStart: false };
  }
  if (operation.f !== 'report' || operation.subject !== 'deleted-files') return null;
  const latest = (result as ReportResult<'deleted-files'>).report.at(-1);
  return latest === undefined ? null : { f: 'delete', path: hiddenPath(latest.fileId) };
}
