/**
 * Defines node programs as handler tables, with one handler for each message type and timer.
 *
 * This is a convenience layer over the node contract in `@barksim/sim-core`. Handlers receive a `Node`, which wraps the
 * contract's `Host` and can look up other nodes by name.
 */
import {
  checkName,
  ContractError,
  copyData,
  MILLISECOND,
  type AnyProgram,
  type Host,
  type Micros,
  type NodeId,
  type TimerId,
  type Typed,
} from '@barksim/sim-core';
import { announcePreparation, InvalidValueError, UnknownNameError, withoutGuards } from '@barksim/sim-core/internal';
import type { Specification } from '@barksim/checkers';
import { copyingHost } from './copying-host.ts';
import { toMicros, type Duration } from './duration.ts';

/** The node that a handler runs on. Use it to send messages, set timers, and access the clock, disk and randomness. */
export interface Node<Message extends Typed = any> extends Omit<
  Host<Message>,
  'send' | 'sendWhenDurable' | 'after' | 'whenDurable'
> {
  readonly name: string;
  /** The other nodes in this node's group. */
  readonly peers: readonly NodeId[];
  /** The smallest number of nodes that forms a majority of this node's group. */
  readonly majority: number;
  /** Returns all nodes in the named group. */
  group(name: string): readonly NodeId[];
  /** Returns the node with the given name, such as `bank` or `server2`. */
  find(name: string): NodeId;
  /** Sends a message to a node, or to each node in a list such as `node.group('server')`. */
  send(to: NodeId | readonly NodeId[], message: Message): void;
  /** Sends a message once all of this node's earlier writes are durable. */
  sendWhenDurable(to: NodeId | readonly NodeId[], message: Message): void;
  /** Sends a message to all other nodes in this node's group. */
  sendToPeers(message: Message): void;
  /** Sends a message to all nodes in this node's group, including itself. */
  sendToGroup(message: Message): void;
  /**
   * Calls the named timer handler once, passing it `data`. The delay is a string such as `'50ms'` or a number of
   * microseconds.
   */
  after(delay: Duration, timer: string, data?: unknown): TimerId;
  /** Calls the handler named by `timer.type`, passing it `timer`. The `barksim/protocols` helpers use this form. */
  after<Timer extends Typed>(delay: Duration, timer: Timer): TimerId;
  /** Calls the named timer handler once all of this node's earlier writes are durable. */
  whenDurable(timer: string, data?: unknown): void;
}

/** Narrows a message union by type. Handles members with several types, such as `{ type: 'get' | 'remove' }`. */
export type MessageOf<Message extends Typed, Type> = Message extends Typed
  ? Type extends Message['type']
    ? Message
    : never
  : never;

/**
 * A table of handlers that update a node's state in place. The state is plain data and, unlike the disk, is lost in a
 * crash. Messages and values on disk are copied, so they never share data with the state.
 */
export interface Program<State, Message extends Typed> {
  /** Returns the initial state. Runs at the first boot and after every crash. */
  start(node: Node<Message>): State;
  /** A handler for each type of message that this program receives. */
  readonly on?: {
    readonly [Type in Message['type']]?: (
      state: State,
      message: MessageOf<Message, Type>,
      from: NodeId,
      node: Node<Message>,
    ) => void;
  };
  /** A handler for each timer. */
  readonly timers?: Readonly<Record<string, (state: State, node: Node<Message>, data: any) => void>>;
  /** The model to check a client's operations against: a specification such as `keyValue()`, or `'transactions'`. */
  readonly records?: Specification | 'transactions';
}

/**
 * Defines a type-checked program. Annotate the `start` parameter with the cluster's message type:
 * `start: (node: Node<Message>) => ({ ... })`.
 *
 * @example
 * import { program, type Node } from 'barksim';
 *
 * const echo = program({
 *   start: (_node: Node<{ type: 'ping' | 'pong' }>) => ({ pings: 0 }),
 *   on: {
 *     ping(state, _message, from, node) {
 *       state.pings += 1;
 *       node.send(from, { type: 'pong' });
 *     },
 *   },
 * });
 */
export function program<State, Message extends Typed>(table: Program<State, Message>): Program<State, Message> {
  return table;
}

/** A cluster's node names and groups. */
export interface Roster {
  /** The node names, indexed by node id. */
  readonly names: readonly string[];
  readonly groups: Readonly<Record<string, readonly NodeId[]>>;
}

interface NamedTimer extends Typed {
  readonly data?: unknown;
}

/** Compiles a handler table to a low-level `NodeProgram`. `messageTypes` must list every type used in the cluster. */
export function compileProgram(
  table: Program<any, any>,
  group: string,
  roster: Roster,
  messageTypes: readonly string[],
): AnyProgram {
  const { on = {}, timers = {} } = table;
  // Nodes are created on demand, because restoring a checkpoint creates new hosts without calling `start`.
  const nodes: { readonly host: Host; readonly node: Node }[] = [];
  const nodeOf = (host: Host): Node => {
    if (nodes[host.id]?.host !== host)
      nodes[host.id] = { host, node: createNode(copyingHost(host), group, roster, timers) };
    return nodes[host.id]!.node;
  };
  return {
    kind: group,
    sendsCopies: true,
    messageTypes,
    timerTypes: Object.keys(timers),
    // Only `createClient` programs use the options.
    start: (host: Host, options) => (table.start as (node: Node, options: unknown) => unknown)(nodeOf(host), options),
    onMessage(state: unknown, message: Typed, from: NodeId, host: Host) {
      const handler = on[message.type];
      if (handler === undefined) {
        const handled = Object.keys(on).join(', ') || 'no messages';
        throw new UnknownNameError(
          `${roster.names[from]} sent '${message.type}' to ${roster.names[host.id]}, which has no handler for it ` +
            `(it handles ${handled}): add '${message.type}' to \`on\` in ${group}'s program`,
        );
      }
      const received = host.handsOverMessages === true ? message : copyData(message);
      const result: unknown = handler(state, received, from, nodeOf(host));
      if (result !== undefined) checkResult(result, state);
    },
    onTimer(state: unknown, { type, data }: NamedTimer, host: Host) {
      const result: unknown = timers[type]!(state, nodeOf(host), copyData(data));
      if (result !== undefined) checkResult(result, state);
    },
  };
}

/** Throws if a handler returned a promise or a new state. Ignores other values, which arrow functions often return. */
function checkResult(result: unknown, state: unknown): void {
  if (typeof result !== 'object' || result === null || result === state) return;
  const isPromise = 'then' in result && typeof result.then === 'function';
  if (!isPromise && !isNewState(result, Object(state))) return;
  // An unhandled rejection would kill the process before this error is shown.
  if (isPromise) withoutGuards(() => void (result as PromiseLike<unknown>).then(undefined, () => {}));
  const error = new ContractError(
    isPromise
      ? 'a handler returned a promise: handlers must be synchronous, so remove async and await'
      : 'a handler returned a new state, which would be ignored: change the state in place and return nothing',
  );
  // The handler has returned, so the stack would point at barksim.
  throw Object.assign(error, { stack: String(error) });
}

/**
 * Whether a handler's return value looks like a replacement for the state, such as `{ ...state, term }`. It does if it
 * isn't an object inside the state, and the two share a field or one of them is empty.
 */
function isNewState(result: object, state: object): boolean {
  const { toString } = Object.prototype;
  if (toString.call(result) !== toString.call(state)) return false;
  const fields = Object.keys(result);
  const isEitherEmpty = fields.length === 0 || Object.keys(state).length === 0;
  if (!isEitherEmpty && !fields.some((field) => Object.hasOwn(state, field))) return false;
  const parts = new Set([state]);
  for (const part of parts) {
    const values = part instanceof Map || part instanceof Set ? part.values() : Object.values(part);
    for (const value of values) {
      if (value === result) return false;
      if (typeof value === 'object' && value !== null && !ArrayBuffer.isView(value)) parts.add(value);
    }
  }
  return true;
}

function checkReceivers(to: readonly NodeId[]): readonly NodeId[] {
  if (typeof to === 'object' && to?.[Symbol.iterator] !== undefined) return to;
  throw new InvalidValueError(
    `message sent to ${JSON.stringify(to)}: expected a node id or a list of ids, from node.find() or node.group()`,
  );
}

const LIST_PEERS = Symbol('lists the peers');

interface LazyNode extends Omit<Node, 'peers'> {
  [LIST_PEERS](): readonly NodeId[];
}

/**
 * Computes `peers` lazily, because the lists would use too much memory in a large cluster. All nodes share one getter,
 * since V8 deoptimizes objects that each have their own.
 */
const LAZY_PEERS: PropertyDescriptor = {
  enumerable: true,
  get(this: LazyNode) {
    return this[LIST_PEERS]();
  },
};

/** If a node sets this many timers with a delay below 1,000 microseconds, its author probably meant milliseconds. */
const MANY_SHORT_DELAYS = 5_000;

function announceShortDelay({ type }: NamedTimer): void {
  announcePreparation(
    `the timer '${type}' fires very often, because a number in node.after() means microseconds. ` +
      "For milliseconds, write a delay like '20ms'",
  );
}

function createNode(host: Host, group: string, roster: Roster, timers: object): Node {
  const { id, clock, random, disk, probe, history } = host;
  const { names, groups } = roster;
  const members = groups[group] as readonly NodeId[];
  let peers: readonly NodeId[] | undefined;
  const timerOf = (type: string | Typed, data: unknown): NamedTimer => {
    if (typeof type === 'object' && type !== null) return timerOf(type.type, type);
    if (!Object.hasOwn(timers, type)) checkName(type, Object.keys(timers), `timer '${type}' in ${group}'s \`timers\``);
    return data === undefined ? { type } : { type, data: copyData(data, 'timer.data') };
  };
  let shortDelays = 0;
  const microsOf = (delay: Duration, timer: NamedTimer): Micros => {
    if (typeof delay === 'string') return parseDelay(delay);
    if (delay >= MILLISECOND || delay === 0) return delay;
    shortDelays += 1;
    if (shortDelays === MANY_SHORT_DELAYS) announceShortDelay(timer);
    return delay;
  };
  const node: LazyNode = {
    id,
    clock,
    random,
    disk,
    probe,
    history,
    name: names[id] as string,
    [LIST_PEERS]: () => (peers ??= members.filter((member) => member !== id)),
    majority: (members.length >> 1) + 1,
    group(name) {
      if (!Object.hasOwn(groups, name)) checkName(name, Object.keys(groups), `group '${name}' in node.group()`);
      return groups[name]!;
    },
    find(name) {
      const found = names.indexOf(name);
      if (found < 0) checkName(name, names, `node '${name}' in node.find()`);
      return found;
    },
    send(to, message) {
      if (typeof to === 'number') host.send(to, message);
      else for (const each of checkReceivers(to)) host.send(each, message);
    },
    sendWhenDurable(to, message) {
      if (typeof to === 'number') host.sendWhenDurable(to, message);
      else for (const each of checkReceivers(to)) host.sendWhenDurable(each, message);
    },
    sendToPeers(message) {
      for (const member of members) if (member !== id) host.send(member, message);
    },
    sendToGroup(message) {
      for (const member of members) host.send(member, message);
    },
    after(delay: Duration, type: string | Typed, data?: unknown) {
      const timer = timerOf(type, data);
      return host.after(microsOf(delay, timer), timer);
    },
    whenDurable: (timer, data) => host.whenDurable(timerOf(timer, data)),
    resetTimer: (timer, delay) => host.resetTimer(timer, delay),
    cancelTimer: (timer) => host.cancelTimer(timer),
    exit: (code) => host.exit(code),
  };
  return Object.defineProperty(node, 'peers', LAZY_PEERS) as LazyNode & Node;
}

const MAX_PARSED_DELAYS = 100;
const parsedDelays = new Map<Duration, Micros>();

/** Remembers its results, because parsing the same few delays took a twentieth of a typical run. */
function parseDelay(delay: Duration): Micros {
  const micros = parsedDelays.get(delay) ?? toMicros(delay, 'the delay passed to node.after()');
  if (parsedDelays.size < MAX_PARSED_DELAYS) parsedDelays.set(delay, micros);
  return micros;
}
