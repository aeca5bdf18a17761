/** A BarkFS client that runs operations submitted from outside the cluster and records them in `host.history`. */
import type { OperationId } from '@barksim/authoring';
import type { Host, NodeProgram } from '@barksim/authoring/protocols';
import {
  BARKFS_MESSAGE_TYPES,
  FILE_CLIENT_TIMER_TYPES,
  makeFileClient,
  recordOutcome,
  type BarkfsMessage,
  type BarkfsOptions,
  type ClientOperation,
  type EndedOperation,
  type FileClientState,
  type FileClientTimer,
  type TopologyChange,
} from '../barkfs/index.ts';

export interface GatewayInput {
  readonly type: 'start-operation';
  readonly operation: ClientOperation;
}

export interface GatewayState {
  files: FileClientState;
  /** Maps the client library's id for each operation in progress to its id in `host.history`. */
  recorded: Map<number, OperationId>;
}

type GatewayTimer = FileClientTimer | GatewayInput | TopologyChange;

const library = makeFileClient();

export const gatewayProgram: NodeProgram<GatewayState, BarkfsMessage, GatewayTimer, BarkfsOptions> = {
  kind: 'gateway',
  messageTypes: BARKFS_MESSAGE_TYPES,
  timerTypes: ['start-operation', ...FILE_CLIENT_TIMER_TYPES, 'topology-changed'],
  start: (host, options) => ({ files: library.createState(options, host), recorded: new Map() }),
  onMessage(state, message, from, host) {
    report(state, library.onMessage(state.files, message, from, host), host);
  },
  onTimer(state, timer, host) {
    if (timer.type === 'topology-changed') return library.setTopology(state.files, timer.topology);
    if (timer.type !== 'start-operation') return report(state, library.onTimer(state.files, timer, host), host);
    const id = host.history.invoke(timer.operation);
    state.recorded.set(library.start(state.files, timer.operation, host), id);
  },
};

function report(state: GatewayState, ended: readonly EndedOperation[], { history }: Pick<Host, 'history'>): void {
  for (const operation of ended) recordOutcome(operation, state.recorded, history);
}
