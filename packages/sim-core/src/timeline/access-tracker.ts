/**
 * Runs handlers through Immer and records how each event depends on earlier ones: through state, disk contents, or
 * messages and notifications that waited for a sync. Only state machines are tracked.
 */
import { isDraft } from 'immer';
import { NOTIFICATION } from '../engine/node/awaiting-sync-queue.ts';
import { ImmerRunner } from '../engine/handlers/immer-runner.ts';
import type { SimNode } from '../engine/node/sim-node.ts';
import type { World } from '../engine/world.ts';
import type { Typed } from '../values/ids.ts';
import type { TraceLine } from '../trace/trace-line.ts';
import type { StatePath } from './state-path.ts';
import { StateWatcher } from './state-watcher.ts';

export interface Accesses {
  /** The state paths that the handler read. */
  readonly reads: readonly StatePath[];
  /** The logs, cells and files that the event read and wrote, such as `n1 cell vote`. */
  readonly diskReads: ReadonlySet<string>;
  readonly diskWrites: ReadonlySet<string>;
  /** The messages that the handler sent with `sendWhenDurable` and that are waiting for a sync. */
  readonly awaitingSync: readonly TraceLine[];
  /** If this event is a sync, the earlier events that asked to be notified of it. */
  readonly notified: readonly number[];
}

const DISK_METHODS = {
  log: { reads: ['get'], writes: ['append', 'rewrite', 'truncateFrom', 'compactTo'] },
  cell: { reads: ['read'], writes: ['write', 'remove'] },
  file: { reads: ['read', 'readPayload'], writes: ['write', 'truncate', 'remove'] },
} as const;

export class AccessTracker extends ImmerRunner {
  readonly #world: World;
  #accesses = noAccesses();
  /** Maps each timer passed to `whenDurable` to the index of the event that passed it. */
  readonly #askers = new WeakMap<Typed, number>();

  constructor(world: World) {
    super(true);
    this.#world = world;
    for (const node of world.nodes) {
      if (!node.nodeKind.canCheckpoint) continue;
      this.#listenToDisk(node);
      this.#listenToSyncs(node);
    }
  }

  /** Returns the accesses since the last call. */
  take(): Accesses {
    const taken = this.#accesses;
    this.#accesses = noAccesses();
    return taken;
  }

  override run(state: unknown, recipe: (draft: any) => void): unknown {
    return super.run(state, (draft) => {
      const watcher = new StateWatcher(draft, { isPartOfState: isDraft });
      try {
        recipe(watcher.state);
      } finally {
        this.#accesses.reads.push(...watcher.stop());
      }
    });
  }

  #listenToDisk({ name: node, disk }: SimNode): void {
    const known = new WeakSet<object>();
    for (const [kind, { reads, writes }] of Object.entries(DISK_METHODS)) {
      afterCall(disk, kind, (stored: { readonly name: string }) => {
        if (known.has(stored)) return;
        known.add(stored);
        const name = `${node} ${kind} ${stored.name}`;
        for (const method of reads) afterCall(stored, method, () => this.#accesses.diskReads.add(name));
        for (const method of writes) afterCall(stored, method, () => this.#accesses.diskWrites.add(name));
      });
    }
  }

  #listenToSyncs({ name: from, awaitingSync }: SimNode): void {
    const world = this.#world;
    afterCall(awaitingSync, 'add', (_result, [, to, , data]: Parameters<typeof awaitingSync.add>) => {
      const { eventCount: i, nowMicros: atMicros, nodes } = world;
      if (to === NOTIFICATION) return void this.#askers.set(data, i);
      this.#accesses.awaitingSync.push({ i, atMicros, kind: 'send', from, to: nodes[to]!.name, type: data.type, data });
    });
    afterCall(awaitingSync, 'take', (item: ReturnType<typeof awaitingSync.take>) => {
      const asker = item?.to === NOTIFICATION ? this.#askers.get(item.payload) : undefined;
      if (asker !== undefined) this.#accesses.notified.push(asker);
    });
  }
}

function noAccesses() {
  return {
    reads: [] as StatePath[],
    diskReads: new Set<string>(),
    diskWrites: new Set<string>(),
    awaitingSync: [] as TraceLine[],
    notified: [] as number[],
  };
}

/** Patches one object's method to notify a listener, so that the engine doesn't need hooks on its hot path. */
export function afterCall(owner: any, method: string, listener: (result: any, args: any) => unknown): void {
  const original = owner[method].bind(owner);
  owner[method] = (...args: unknown[]): unknown => {
    const result = original(...args);
    listener(result, args);
    return result;
  };
}
