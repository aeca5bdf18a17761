/**
 * Finds an event's cause: the earlier event that sent the message, set the timer or started the sync. The engine
 * doesn't record causes, so this works them out by watching the trace and the nodes' calls to their `Host`.
 *
 * A corrupted message has no known cause, because corruption replaces the message object.
 */
import type { SimNode } from '../engine/node/sim-node.ts';
import type { World } from '../engine/world.ts';
import type { TimerId, Typed } from '../values/ids.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';
import { EVENT_KINDS } from '../trace/tracer.ts';
import { afterCall } from './access-tracker.ts';

export interface Cause {
  /** Index of the event. 0 is the start of the run. */
  readonly index: number;
  readonly atMicros: Micros;
  /** The earlier event's role: `sent it` for a message, `set it` for a timer, or `began it` for a disk sync. */
  readonly how: string;
  /** The event's trace line, without its data. Undefined for the start of the run. */
  readonly header: TraceLine | undefined;
  /**
   * A selector for the message or timer, such as `n1>n2 vote #3`, for use in `plan.interventions`. Undefined if
   * interventions can't target it, or if the `countsOccurrences` option is off.
   */
  readonly on?: string | undefined;
}

/** The event that set a timer. */
interface Origin {
  readonly index: number;
  readonly on: string | undefined;
}

interface Sent extends Origin {
  readonly from: string | undefined;
  readonly to: string | undefined;
}

/** Number of sends remembered per message object. A program may send the same object many times. */
const SENDS_KEPT = 32;

type ListenedWorld = Pick<World, 'nodes' | 'queue' | 'eventCount' | 'interventions'>;

export class CauseFinder {
  readonly #world: ListenedWorld;
  readonly #sends = new WeakMap<object, Sent[]>();
  /** The event that set each timer, keyed by node name and the timer's index in that node's timer table. */
  readonly #timers = new Map<string, Origin>();
  /** Maps each timer passed to `whenDurable` to the index of the event that passed it. */
  readonly #notifications = new WeakMap<object, number>();
  /** The event that started the last sync of each node. */
  readonly #syncs = new Map<string, number>();
  /**
   * The last event at each monotonic clock reading, keyed by node and time. Used to find the event that set a timer
   * when the node only reports the time at which it was set (see `whenSet`).
   */
  readonly #moments = new Map<string, number>();
  /** The first trace line of each event so far, by event index. */
  readonly #headers: (TraceLine | undefined)[] = [undefined];

  /** Must be called before any node in the world boots. */
  constructor(world: ListenedWorld) {
    this.#world = world;
    for (const node of world.nodes) this.#listenTo(node);
  }

  /** Records an event or a sent message for later lookups. Call this with every line of the trace, in order. */
  add(line: TraceLine): void {
    if (EVENT_KINDS.has(line.kind)) {
      const { data: _data, ...header } = line;
      this.#headers[line.i] ??= header;
      const node = this.#findNode(line.node);
      if (node?.nodeKind.inspector.whenSet !== undefined)
        this.#moments.set(`${line.node}/${node.clock.monotonic(line.atMicros)}`, line.i);
    } else if (line.kind === 'send' && typeof line.data === 'object' && line.data !== null) {
      const sends = this.#sends.getOrInsert(line.data, []);
      const { i: index, from, to, type } = line;
      // Add 1, because a send is traced before it is counted.
      const on = from === to ? undefined : this.#nameOf(`${from}>${to} ${type}`, 1);
      sends.push({ index, from, to, on });
      if (sends.length > SENDS_KEPT) sends.shift();
    }
  }

  /** Returns the cause of the current event. Call this when the trace shows the event, before its handler runs. */
  causeOf(event: TraceLine): Cause | undefined {
    switch (event.kind) {
      case 'message': {
        const sends = this.#sends.get(event.data as object) ?? [];
        const sent = sends.findLast(({ from, to }) => from === event.from && to === event.node);
        return this.#cause(sent?.index, 'sent it', sent?.on);
      }
      case 'timer': {
        const node = this.#findNode(event.node);
        const setAtMicros = node?.nodeKind.inspector.whenSet?.(node.state, event.data as Typed);
        if (setAtMicros !== undefined) return this.#cause(this.#moments.get(`${event.node}/${setAtMicros}`), 'set it');
        const notified = this.#notifications.get(event.data as object);
        if (notified !== undefined) return this.#cause(notified, 'set it');
        const set = this.#timers.get(`${event.node}/${this.#world.queue.source}`);
        return this.#cause(set?.index, 'set it', set?.on);
      }
      case 'sync':
        return this.#cause(this.#syncs.get(event.node as string), 'began it');
      default:
        return undefined;
    }
  }

  #findNode(name: string | undefined): SimNode | undefined {
    return this.#world.nodes.find((node) => node.name === name);
  }

  #cause(index: number | undefined, how: string, on?: string): Cause | undefined {
    if (index === undefined) return undefined;
    const header = this.#headers[index];
    return { index, atMicros: header?.atMicros ?? 0, how, header, ...(on !== undefined && { on }) };
  }

  #nameOf(name: string, uncounted: number): string | undefined {
    const { interventions } = this.#world;
    return interventions === null ? undefined : `${name} #${interventions.countOf(name) + uncounted}`;
  }

  #listenTo({ host, name, timers }: SimNode): void {
    const note = (id: TimerId): void => {
      const slot = timers.slotOf(id);
      const on = this.#nameOf(`${name} timer ${timers.slots[slot]?.timer?.type}`, 0);
      this.#timers.set(`${name}/${slot}`, { index: this.#world.eventCount, on });
    };
    afterCall(host, 'after', note);
    afterCall(host, 'scheduleReadEnd', note);
    afterCall(host, 'resetTimer', (isPending, [id]) => {
      if (isPending) note(id);
    });
    afterCall(host, 'whenDurable', (_result, [timer]) => this.#notifications.set(timer, this.#world.eventCount));
    afterCall(host, 'scheduleSyncEnd', () => this.#syncs.set(name, this.#world.eventCount));
  }
}
