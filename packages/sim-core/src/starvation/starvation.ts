/**
 * A liveness check ends all faults on some nodes (the healed nodes, or core), which must then make progress. If they
 * don't, this file searches the trace for reasons: messages that never arrive, timers that never fire, and nodes that
 * repeat the same steps.
 */
import type { SimNode } from '../engine/node/sim-node.ts';
import type { Micros } from '../values/time.ts';
import type { TraceLine } from '../trace/trace-line.ts';
import { findCycle } from './cycle.ts';

export interface Starvation {
  /** Messages to or from fault-free nodes that were sent repeatedly but never arrived, grouped by link and type. */
  readonly undelivered: readonly UndeliveredMessages[];
  /** Pending timers on healed nodes, limited to types that haven't fired since the nodes were healed. */
  readonly unfired: readonly UnfiredTimer[];
  /** Healed nodes that keep handling the same sequence of messages and timers. */
  readonly cycles: readonly NodeCycle[];
}

export interface UndeliveredMessages {
  readonly from: string;
  readonly to: string;
  readonly type: string;
  readonly sent: number;
  /** Number of dropped messages by reason. */
  readonly drops: Readonly<Record<string, number>>;
}

export interface UnfiredTimer {
  readonly node: string;
  readonly type: string;
  /** How long after the end of the run the timer would have fired. */
  readonly dueInMicros: Micros;
}

export interface NodeCycle {
  readonly node: string;
  /** The repeated steps, such as `append-entries from n2` or `timer election-timeout`. */
  readonly steps: readonly string[];
  readonly repeats: number;
  /** Mean duration of one repetition. */
  readonly periodMicros: Micros;
}

/** How many messages must be sent before they are reported as undelivered. Fewer could simply still be in flight. */
const MIN_SENT = 3;
/** Number of steps remembered per node. Enough for the longest cycle that `findCycle` detects. */
const STEPS_KEPT = 2_000;

interface Traffic {
  sent: number;
  delivered: number;
  readonly drops: Record<string, number>;
}

interface Step {
  readonly text: string;
  readonly atMicros: Micros;
}

export class StarvationWatch {
  /** The names of the nodes whose faults the liveness check ended, or undefined until it starts. */
  #core: readonly string[] | undefined = undefined;
  readonly #traffic = new Map<string, Traffic>();
  readonly #fired = new Set<string>();
  readonly #steps = new Map<string, Step[]>();

  /** Call this with every line of the trace. */
  add(line: TraceLine): void {
    if (line.kind === 'liveness' && this.#core === undefined) this.#core = (line.data as { core: string[] }).core;
    if (this.#core === undefined) return;
    const { node = '', from = '', to = '', type = '' } = line;
    switch (line.kind) {
      case 'send':
        this.#between(from, to, type).sent += 1;
        return;
      case 'drop': {
        const { drops } = this.#between(from, to, type);
        const { reason } = line.data as { reason: string };
        drops[reason] = (drops[reason] ?? 0) + 1;
        return;
      }
      case 'message':
        this.#between(from, node, type).delivered += 1;
        this.#step(node, `${type} from ${from}`, line.atMicros);
        return;
      case 'timer':
        this.#fired.add(`${node} ${type}`);
        this.#step(node, `timer ${type}`, line.atMicros);
        return;
      default:
    }
  }

  #between(from: string, to: string, type: string): Traffic {
    return this.#traffic.getOrInsert(JSON.stringify([from, to, type]), { sent: 0, delivered: 0, drops: {} });
  }

  #step(node: string, text: string, atMicros: Micros): void {
    const steps = this.#steps.getOrInsert(node, []);
    steps.push({ text, atMicros });
    if (steps.length > 2 * STEPS_KEPT) steps.splice(0, STEPS_KEPT);
  }

  /** Summarizes why nodes made no progress after their faults ended. Undefined if the liveness check never started. */
  conclude(nodes: readonly SimNode[], nowMicros: Micros): Starvation | undefined {
    const core = this.#core;
    if (core === undefined) return undefined;
    const healed = nodes.filter(({ name }) => core.includes(name));
    const unfired = healed.flatMap((node) => this.#unfired(node, nowMicros));
    return { undelivered: this.#undelivered(core), unfired, cycles: this.#cycles(core) };
  }

  /** Lists undelivered messages, starting with those between fault-free nodes, whose links are supposed to work. */
  #undelivered(core: readonly string[]): UndeliveredMessages[] {
    const found: UndeliveredMessages[] = [];
    for (const [key, { sent, delivered, drops }] of this.#traffic) {
      if (sent < MIN_SENT || delivered > 0) continue;
      const [from, to, type] = JSON.parse(key) as [string, string, string];
      if (core.includes(from) || core.includes(to)) found.push({ from, to, type, sent, drops });
    }
    const outside = ({ from, to }: UndeliveredMessages): number => (core.includes(from) && core.includes(to) ? 0 : 1);
    return found.sort((left, right) => outside(left) - outside(right));
  }

  #unfired({ name, timers }: SimNode, nowMicros: Micros): UnfiredTimer[] {
    return timers
      .listPending()
      .filter(({ timer }) => !this.#fired.has(`${name} ${timer.type}`))
      .map(({ timer, deadline }) => ({ node: name, type: timer.type, dueInMicros: deadline - nowMicros }));
  }

  #cycles(core: readonly string[]): NodeCycle[] {
    const found: NodeCycle[] = [];
    for (const node of core) {
      const steps = (this.#steps.get(node) ?? []).slice(-STEPS_KEPT);
      const cycle = findCycle(steps.map(({ text }) => text));
      if (cycle === undefined) continue;
      const { length, repeats } = cycle;
      const last = steps.at(-1) as Step;
      const first = steps[steps.length - 1 - length * (repeats - 1)] as Step;
      found.push({
        node,
        steps: steps.slice(-length).map(({ text }) => text),
        repeats,
        periodMicros: Math.round((last.atMicros - first.atMicros) / (repeats - 1)),
      });
    }
    return found;
  }
}
