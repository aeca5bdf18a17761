/**
 * Crashes a node in the middle of a handler, for example between a write and its sync.
 *
 * While a crash is armed, a `CrashWatch` wraps the node's host. It counts sends, writes and syncs, and throws a
 * `CrashSignal` at the chosen one. The handler's earlier effects are kept. Observers can inspect the state in
 * `afterAbort` before the node goes down.
 */
import { wrapHost } from '../../contract/wrap-host.ts';
import type { NodeId, Typed } from '../../values/ids.ts';
import type { Host } from '../../contract/node-contract.ts';
import { CrashSignal } from '../handlers/crash-signal.ts';
import { beginOutageFor, type WithLoss } from './node-life.ts';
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
interface CrashOrder extends WithLoss {
  readonly point: CrashPoint;
  readonly handling?: string;
  readonly occurrence?: number;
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

/** Gives the node a wrapped host if a crash is armed, and its normal host otherwise. */
export function refreshHost(node: SimNode, world: World): void {
  if (node.armedCrashes.length === 0) node.crashWatch = undefined;
  else node.crashWatch ??= new CrashWatch(node, world);
  node.programHost = node.crashWatch?.host ?? node.host;
  world.watchesHandlers = world.nodes.some(({ crashWatch }) => crashWatch !== undefined);
}

/** Runs `body`, which calls the node's handlers. Returns false if the node crashed at an armed crash point. */
export function runUnlessCrashed(node: SimNode, world: World, body: () => void): boolean {
  const { crashWatch } = node;
  try {
    body();
  } catch (error) {
    if (!(error instanceof CrashSignal)) throw error;
  }
  if (crashWatch?.hasCrashed !== true) return true;
  world.isInHandler = false;
  // During a boot, there is nothing to inspect: `state` is still the one from before the last crash.
  if (world.bootingNode !== node.id) world.observer?.afterAbort?.(node.id);
  crashHere(node, world);
  return false;
}

/** Sends a message that was waiting for a sync, passing through the send crash points. */
export function sendReleased(node: SimNode, world: World, to: NodeId, code: number, message: Typed): void {
  const send = (): void => world.transmit(node.id, to, code, message);
  if (node.crashWatch === undefined) send();
  else node.crashWatch.around('send', send);
}

function crashHere(node: SimNode, world: World): void {
  for (const { label, order, left } of node.armedCrashes) {
    if (left > 0) continue;
    world.tracer?.within('crash-point', { node: node.name, type: order.point });
    world.results.tally.sometimes('effect/crash-at');
    beginOutageFor(label, node, order, world);
  }
  node.armedCrashes = node.armedCrashes.filter(({ left }) => left > 0);
  // The old wrapper throws on every call. If another crash is armed, the next boot needs a new one.
  node.crashWatch = undefined;
  refreshHost(node, world);
}

/** The disk methods that count as writes for a `crash-at` fault. */
const WRITES: ReadonlySet<PropertyKey> = new Set([
  'append',
  'rewrite',
  'truncateFrom',
  'compactTo',
  'write',
  'remove',
  'truncate',
]);

export class CrashWatch {
  hasCrashed = false;
  /** This host doesn't hand over messages, because crash points read a message's type while its handler runs. */
  readonly host: Host;
  readonly #node: SimNode;
  readonly #world: World;

  constructor(node: SimNode, world: World) {
    this.#node = node;
    this.#world = world;
    const { host, disk } = node;
    const liveHost = (): Host => {
      this.#refuseIfCrashed();
      return host;
    };
    this.host = wrapHost(host, {
      disk: this.#watch(disk, new Set(['sync']), 'sync'),
      send: (to, message) => this.around('send', () => host.send(to, message)),
      sendWhenDurable: (to, message) =>
        this.around(node.queuesDurableSends ? 'sync' : 'send', () => host.sendWhenDurable(to, message)),
      whenDurable: (timer) =>
        disk.isClean ? liveHost().whenDurable(timer) : this.around('sync', () => host.whenDurable(timer)),
      after: (delay, timer) => liveHost().after(delay, timer),
      resetTimer: (id, delay) => liveHost().resetTimer(id, delay),
      cancelTimer: (id) => liveHost().cancelTimer(id),
      exit: (code) => liveHost().exit(code),
    });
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
