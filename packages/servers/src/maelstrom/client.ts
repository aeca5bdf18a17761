/** Clients for Maelstrom workloads. As in Maelstrom, each client is bound to one node and never retries a request. */
import {
  MILLISECOND,
  program,
  SECOND,
  type Micros,
  type Node,
  type OperationId,
  type Program,
  type TimerId,
} from '@barksim/authoring';
import type { RuntimeProbe } from '@barksim/sim-core';
import { DEFINITE_CODES, describeBody, type Body, type Envelope } from './protocol.ts';
import type { Workload } from './workloads.ts';

/** How long replicas have to converge after the last fault, as in Maelstrom. */
export const SETTLING_MICROS: Micros = 10 * SECOND;
/** The first value that clients write. It is large so that reports can search logs for it without false matches. */
const FIRST_VALUE = 70_000;
/** When clients send their first request. Most programs have replied to `init` by then. */
const START_MICROS: Micros = 50 * MILLISECOND;
const MAX_PAUSES = [MILLISECOND, 400 * MILLISECOND, 800 * MILLISECOND];

export interface ClientState {
  requestCount: number;
  current: {
    readonly request: Body;
    readonly id: OperationId;
    readonly timer: TimerId;
    readonly isLast: boolean;
  } | null;
  /** The operation that succeeded after the faults ended. Once this is set, the client is done. */
  lastId: OperationId | null;
  problem: string;
}

/** Returns the client program for a workload whose faults end at `loadMicros`. */
export function clientOf(workload: Workload, loadMicros: Micros): Program<ClientState, Envelope> {
  const { operations, finalRead, timeoutMicros = 5 * SECOND } = workload;

  function ask(state: ClientState, node: Node<Envelope>): void {
    const { random } = node;
    const nowMicros = node.clock.monotonic();
    const servers = node.group('n');
    const isLast = nowMicros >= loadMicros;
    const isFinalRead = isLast && finalRead !== undefined;
    if (isFinalRead && nowMicros < loadMicros + SETTLING_MICROS) return void node.after(SETTLING_MICROS, 'ask');
    const position = node.group('c').indexOf(node.id);
    state.requestCount += 1;
    const type = isFinalRead ? 'read' : random.pick(Object.keys(operations));
    const unique = FIRST_VALUE + state.requestCount * node.group('c').length + position;
    const [fields, recorded] = operations[type]!.draw?.(random, unique, nowMicros) ?? [];
    const request = { type, ...fields, msg_id: state.requestCount };
    const id = node.history.invoke({ f: type, ...recorded });
    const server = isLast && workload.mayHaveLeader ? random.pick(servers) : servers[position % servers.length]!;
    node.send(server, { type: 'message', src: node.name, body: request });
    state.current = { request, id, isLast, timer: node.after(timeoutMicros, 'timeout') };
  }

  function receive(state: ClientState, { src, body }: Envelope, node: Node<Envelope>): void {
    if (state.current === null || body['in_reply_to'] !== state.requestCount) return;
    const { request, id, timer, isLast } = state.current;
    const { reply, isValid, resultOf, resultsOfErrors = {} } = operations[request['type']]!;
    const seen = `${src} replies to ${describeBody(request)} with ${describeBody(body)}`;
    node.cancelTimer(timer);
    if (body['type'] !== 'error') {
      const isRight = body['type'] === `${request['type']}_ok` && (isValid?.(body, request) ?? true);
      node.probe.always(isRight, checkOfReplies(request['type']), `the reply is ${reply}`, seen);
      node.history.ok(id, resultOf?.(body) ?? null);
      if (isLast) state.lastId = id;
    } else if (Object.hasOwn(resultsOfErrors, body['code'])) node.history.ok(id, resultsOfErrors[body['code']]);
    else node.history[DEFINITE_CODES.includes(body['code']) ? 'fail' : 'unknown'](id, describeBody(body));
    scheduleNext(state, node, body['type'] === 'error' ? seen : '');
  }

  /** Schedules the next request, unless the client is done. `problem` is empty after a success. */
  function scheduleNext(state: ClientState, node: Node<Envelope>, problem: string): void {
    if (workload.neverFails && (node.probe as RuntimeProbe).isUndisturbed())
      node.probe.always(problem === '', 'each request succeeds', 'without faults, no request fails', problem);
    state.current = null;
    state.problem = problem;
    if (state.lastId === null) node.after(node.random.int(1, node.random.pick(MAX_PAUSES)), 'ask');
  }

  return program<ClientState, Envelope>({
    start(node) {
      // A campaign must not pass if one type of request never succeeds.
      for (const type of Object.keys(operations)) (node.probe as RuntimeProbe).declareCheck(checkOfReplies(type));
      node.after(START_MICROS, 'ask');
      return { requestCount: 0, current: null, lastId: null, problem: '' };
    },
    on: { message: (state, message, _from, node) => receive(state, message, node) },
    timers: {
      ask,
      timeout(state, node) {
        const { id, request } = state.current!;
        node.history.unknown(id, 'no reply');
        scheduleNext(
          state,
          node,
          `${describeBody(request)} gets no reply. Does the node reply to init, set in_reply_to, and flush each line?`,
        );
      },
    },
  });
}

function checkOfReplies(type: string): string {
  return `${type} succeeds with ${type}_ok`;
}
