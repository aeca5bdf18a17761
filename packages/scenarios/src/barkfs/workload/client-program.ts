/** A BarkFS client that runs a workload through the client library and records the history. */
import {
  BARKFS_MESSAGE_TYPES,
  FILE_CLIENT_TIMER_TYPES,
  makeFileClient,
  recordOutcome,
  type BarkfsMessage,
  type BarkfsOptions,
  type EndedOperation,
  type FileClientRules,
  type FileClientState,
  type FileClientTimer,
  type ClientOperation,
} from '@barksim/barkfs-nodes/barkfs';
import type { Micros, OperationId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/protocols';
import { nextOperatorStep, onOperatorOutcome, OPERATOR_PAUSE_MICROS, type OperatorProgress } from './operator.ts';
import { drawOperation, withBadPath, type ScriptStep, type Workload, type WorkloadProgress } from './workload.ts';

export interface WorkloadOptions {
  readonly barkfs: BarkfsOptions;
  readonly workload: Workload;
}

export interface WorkloadState {
  readonly options: WorkloadOptions;
  files: FileClientState;
  /** Maps each operation in progress to its id in the history. */
  recorded: Map<number, OperationId>;
  progress: WorkloadProgress;
  /** The current position in the script, or in a random workload's `lastOperations`. */
  step: number;
  operator: OperatorProgress;
}

type WorkloadTimer = FileClientTimer | { readonly type: 'next-operation' };
type WorkloadHost = Host<BarkfsMessage, WorkloadTimer>;

export type FileClientProgram = NodeProgram<WorkloadState, BarkfsMessage, WorkloadTimer, WorkloadOptions>;

export function makeFileClientProgram(rules?: FileClientRules): FileClientProgram {
  const library = makeFileClient(rules);

  function start(state: WorkloadState, operation: ClientOperation, host: WorkloadHost): void {
    const id = host.history.invoke(operation);
    state.recorded.set(library.start(state.files, operation, host), id);
  }

  function startNext(state: WorkloadState, host: WorkloadHost): void {
    const { workload, barkfs } = state.options;
    if (workload.kind === 'script') {
      runStep(state, workload.steps[state.step], host);
      return;
    }
    if (workload.kind === 'operator') {
      const step = nextOperatorStep(workload, state.operator, host);
      if (typeof step === 'number') host.after(step, NEXT);
      else if (step !== undefined) start(state, step, host);
    } else if (host.clock.monotonic() < workload.stopAtMicros) {
      const operation = drawOperation(workload, barkfs, state.progress, host.id, host.random);
      start(state, withBadPath(operation, workload.badPathPpm ?? 0, host.random), host);
    } else if (state.recorded.size === 0) {
      const operation = workload.lastOperations?.[state.step];
      state.step += 1;
      if (operation !== undefined) start(state, operation, host);
    }
  }

  function runStep(state: WorkloadState, step: ScriptStep | undefined, host: WorkloadHost): void {
    state.step += 1;
    switch (step?.do) {
      case 'operation':
        start(state, step.operation, host);
        break;
      case 'wait':
        host.after(step.micros, NEXT);
        break;
      case 'wait-until':
        host.after(Math.max(0, step.micros - host.clock.monotonic()), NEXT);
        break;
      case 'say':
        host.probe.note(step.text);
        host.after(0, NEXT);
        break;
      default:
        break;
    }
  }

  return {
    kind: 'file-client',
    messageTypes: BARKFS_MESSAGE_TYPES,
    timerTypes: ['next-operation', ...FILE_CLIENT_TIMER_TYPES],
    start(host, options) {
      const { workload } = options;
      const concurrency = workload.kind === 'random' ? workload.concurrency : 1;
      for (let i = 0; i < concurrency; i += 1)
        host.after(workload.kind === 'random' ? workload.pauseMaxMicros : 0, NEXT);
      return {
        options,
        files: library.createState(options.barkfs, host),
        recorded: new Map(),
        // Record numbers start from the current time so that they stay unique across restarts.
        progress: { records: host.clock.monotonic() },
        step: 0,
        operator: { task: 0, next: null },
      };
    },
    onMessage(state, message, from, host) {
      record(state, library.onMessage(state.files, message, from, host), host);
    },
    onTimer(state, timer, host) {
      if (timer.type === 'next-operation') startNext(state, host);
      else record(state, library.onTimer(state.files, timer, host), host);
    },
  };
}

const NEXT: WorkloadTimer = { type: 'next-operation' };

/** Records the outcome of each finished operation, and schedules another operation in its place. */
function record(state: WorkloadState, ended: readonly EndedOperation[], host: WorkloadHost): void {
  const { workload } = state.options;
  for (const operation of ended) {
    recordOutcome(operation, state.recorded, host.history);
    if (workload.kind === 'operator') onOperatorOutcome(workload, state.operator, operation, host);
    host.after(drawPause(workload, host), NEXT);
  }
}

function drawPause(workload: Workload, { random }: WorkloadHost): Micros {
  if (workload.kind === 'random') return random.int(workload.pauseMinMicros, workload.pauseMaxMicros);
  return workload.kind === 'operator' ? OPERATOR_PAUSE_MICROS : 0;
}
