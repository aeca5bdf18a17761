/** The workload of an operator: the steps that the commands of `barkfs` take, one task after the other. */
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

/** Times are on the client's monotonic clock. After a restart, the operator repeats all tasks. */
export interface OperatorWorkload {
  readonly kind: 'operator';
  /** A task starts at its time, or after the one before it. */
  readonly tasks: readonly (OperatorTask & { readonly atMicros: Micros })[];
  /** No task starts after this time. */
  readonly lastStartMicros: Micros;
  /** No operation starts after this time. */
  readonly stopAtMicros: Micros;
}

export interface OperatorProgress {
  task: number;
  /** The next operation of the task, or null if the task has not started. */
  next: ClientOperation | null;
}

type OperatorHost = Pick<Host, 'clock' | 'probe'>;

export const OPERATOR_PAUSE_MICROS = 100 * MILLISECOND;

/** Returns the next operation, how long to wait, or undefined at the end. */
export function nextOperatorStep(
  { tasks, lastStartMicros, stopAtMicros }: OperatorWorkload,
  progress: OperatorProgress,
  { clock }: OperatorHost,
): ClientOperation | Micros | undefined {
  const [task, now] = [tasks[progress.task], clock.monotonic()];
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

/** Repeats an operation that has timed out. Gives the task up after another error. */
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

/** Returns null if the task is done. */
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
