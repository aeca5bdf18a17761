/**
 * Crashes a node in the middle of a handler, for example between a write and its sync.
 *
 * While a crash is armed, handlers receive a `WatchedHost`, which counts sends, writes and syncs and throws a
 * `CrashSignal` at the chosen one. The handler's earlier effects are kept. Observers can inspect the state in
 * `afterAbort` before the node goes down.
 */
import type { Disk } from '../../disk/disk.ts';
import type { NodeId, TimerId, Typed } from '../../values/ids.ts';
import type { Host, NodeClock, HistoryWriter, Probe } from '../../contract/node-contract.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { Micros } from '../../values/time.ts';
import { CrashSignal } from '../handlers/crash-signal.ts';
import { beginOutageFor, type CrashLoss } from './node-life.ts';
import type { SimNode } from './sim-node.ts';
import type { World } from '../world.ts';

/** Points in a handler at which a `crash-at` fault can stop a node. */
export const CRASH_POINTS = [
  'before-send',
  'after-send',
  'before-write',
  'after-write',
  'before-sync',
  'after-sync',
] as const;

/**
 * A point at which a handler can crash. A send counts when the message enters the network, a write when it reaches the
 * cache, and a sync when the program requests it, including through `sendWhenDurable` and `whenDurable`.
 */
export type CrashPoint = (typeof CRASH_POINTS)[number];

/** The fields of a `crash-at` fault that this file uses. */
interface CrashOrder {
  readonly point: CrashPoint;
  readonly handling?: string;
  readonly occurrence?: number;
  readonly loss?: CrashLoss;
}

export interface ArmedCrash {
  /** The fault's label. */
  readonly label: string;
  readonly order: CrashOrder;
  /** How many more times the node must reach the point before it crashes, or 0 once it has crashed. */
  left: number;
}

export function armCrash(order: CrashOrder, label: string, node: SimNode, world: World): void {
  node.armedCrashes.push({ label, order, left: order.occurrence ?? 1 });
  refreshHost(node, world);
}

/** Cancels an armed crash. Does nothing if the node has already crashed. */
export function disarmCrash(label: string, node: SimNode, world: World): void {
  node.armedCrashes = node.armedCrashes.filter((armed) => armed.label !== label);
  refreshHost(node, world);
}

/** Gives the node a `WatchedHost` if a crash is armed, and its normal host otherwise. */
export function refreshHost(node: SimNode, world: World): void {
  const isArmed = node.armedCrashes.length > 0;
  if (isArmed !== node.programHost instanceof WatchedHost)
    node.programHost = isArmed ? new WatchedHost(node, world) : node.host;
  world.watchesHandlers = world.nodes.some(({ programHost }) => programHost instanceof WatchedHost);
}

/** Runs `body`, which calls the node's handlers. Returns false if the node crashed at an armed crash point. */
export function runUnlessCrashed(node: SimNode, world: World, body: () => void): boolean {
  const host = node.programHost;
  if (!(host instanceof WatchedHost)) {
    body();
    return true;
  }
  try {
    body();
  } catch (error) {
    if (!(error instanceof CrashSignal)) throw error;
  }
  if (!host.hasCrashed) return true;
  world.isInHandler = false;
  // During a boot, there is nothing to inspect: `state` is still the one from before the last crash.
  if (world.bootingNode !== node.id) world.observer?.afterAbort?.(node.id);
  crashHere(node, world);
  return false;
}

/** Sends a message that was waiting for a sync, passing through the send crash points. */
export function sendReleased(node: SimNode, world: World, to: NodeId, code: number, message: Typed): void {
  const send = (): void => world.transmit(node.id, to, code, message);
  const host = node.programHost;
  if (host instanceof WatchedHost) host.around('send', send);
  else send();
}

function crashHere(node: SimNode, world: World): void {
  for (const { label, order, left } of node.armedCrashes) {
    if (left > 0) continue;
    world.tracer?.within('crash-point', { node: node.name, type: order.point });
    world.sometimes('effect/crash-at');
    beginOutageFor(label, node, order.loss ?? 'power', world);
  }
  node.armedCrashes = node.armedCrashes.filter(({ left }) => left > 0);
  // The old WatchedHost throws on every call. If another crash is armed, the next boot needs a new one.
  node.programHost = node.host;
  refreshHost(node, world);
}

/**
 * The disk methods that count as writes for a `crash-at` fault. `rewrite` is left out, because counting it would change
 * where existing seeds crash.
 */
const WRITES: ReadonlySet<PropertyKey> = new Set([
  'append',
  'truncateFrom',
  'compactTo',
  'write',
  'remove',
  'truncate',
]);

class WatchedHost implements Host {
  hasCrashed = false;
  /** The program must not mutate a received message, because crash points read its type while the handler runs. */
  readonly handsOverMessages = false;
  readonly id: NodeId;
  readonly disk: Disk;
  readonly clock: NodeClock;
  readonly random: RandomStream;
  readonly probe: Probe;
  readonly history: HistoryWriter;
  readonly #node: SimNode;
  readonly #plain: Host;
  readonly #world: World;

  constructor(node: SimNode, world: World) {
    this.#node = node;
    this.#world = world;
    this.#plain = node.host;
    this.id = node.id;
    this.clock = node.host.clock;
    this.random = node.host.random;
    this.probe = node.host.probe;
    this.history = node.host.history;
    this.disk = this.#watch(node.disk, new Set(['sync']), 'sync');
  }

  get resolvesNames(): boolean {
    return this.#node.resolvesNames;
  }

  /** Runs `body`, passing through a crash point before and after it. */
  around<T>(what: 'send' | 'write' | 'sync', body: () => T): T {
    this.#reach(`before-${what}`);
    const result = body();
    this.#reach(`after-${what}`);
    return result;
  }

  /** Records that the handler reached a point. Throws CrashSignal if the node crashes here. */
  #reach(point: CrashPoint): void {
    let crashesHere = false;
    const handled = (this.#world.handled as Typed | undefined)?.type;
    for (const crash of this.#node.armedCrashes) {
      const { order } = crash;
      if (this.hasCrashed || order.point !== point || (order.handling ?? handled) !== handled) continue;
      crash.left -= 1;
      if (crash.left === 0) crashesHere = true;
    }
    this.hasCrashed ||= crashesHere;
    this.#refuseIfCrashed();
  }

  /** Throws CrashSignal if the node has crashed, even if the program caught an earlier signal and kept going. */
  #refuseIfCrashed(): void {
    if (this.hasCrashed) throw new CrashSignal();
  }

  send(to: NodeId, message: Typed): void {
    this.around('send', () => this.#plain.send(to, message));
  }

  sendWhenDurable(to: NodeId, message: Typed): void {
    if (this.#node.disk.isClean) this.send(to, message);
    else this.around('sync', () => this.#plain.sendWhenDurable(to, message));
  }

  whenDurable(timer: Typed): void {
    this.#refuseIfCrashed();
    if (this.#node.disk.isClean) this.#plain.whenDurable(timer);
    else this.around('sync', () => this.#plain.whenDurable(timer));
  }

  after(delay: Micros, timer: Typed): TimerId {
    this.#refuseIfCrashed();
    return this.#plain.after(delay, timer);
  }

  resetTimer(id: TimerId, delay: Micros): boolean {
    this.#refuseIfCrashed();
    return this.#plain.resetTimer(id, delay);
  }

  cancelTimer(id: TimerId): void {
    this.#refuseIfCrashed();
    this.#plain.cancelTimer(id);
  }

  exit(code: number): never {
    this.#refuseIfCrashed();
    return this.#plain.exit(code);
  }

  /** Wraps a disk, log, cell or file so that calls to `methods` pass through the sync or write crash points. */
  #watch<T extends object>(target: T, methods: ReadonlySet<PropertyKey>, what: 'sync' | 'write'): T {
    return new Proxy(target, {
      get: (_, name) => {
        const value: unknown = Reflect.get(target, name, target);
        if (typeof value !== 'function') return value;
        if (methods.has(name))
          return (...given: unknown[]): unknown => this.around(what, () => value.apply(target, given));
        return (...given: unknown[]): unknown => {
          const result: unknown = value.apply(target, given);
          const isStored = what === 'sync' && typeof result === 'object' && result !== null && !Array.isArray(result);
          return isStored ? this.#watch(result, WRITES, 'write') : result;
        };
      },
    });
  }
}
