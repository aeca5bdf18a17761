/** Executes a run again, and records what the page shows. Works in browsers, so it imports no modules of Node.js. */
import { describeFault, tellEvents, type ToldEvent } from '@barksim/debugger';
import {
  CauseFinder,
  EVENT_KINDS,
  faultStatuses,
  targetsOf,
  type Fault,
  type Narrator,
  type NodeSpec,
  type StoryLine,
  type Timeline,
  type TraceLine,
  type Typed,
  type World,
} from '@barksim/sim-core/internal';
import type { LostMessage, PageEvent, PageFault, PageRun, Phase, PhaseKind } from './page-run.ts';

/** The page shows the last events of longer runs. */
const MAX_EVENTS = 200_000;
/** Number of events before the end that have sentences. Telling them takes about a second. */
const MAX_TOLD = 5_000;

/** `story` explains the violation. A run without one tells its turning points. */
export function recordRun(timeline: Timeline, story: readonly StoryLine[] | undefined): PageRun {
  const { scenario, plan, bug, violation = null, endMicros } = timeline;
  const { nodes } = scenario.build(plan, bug);
  const recorder = new RunRecorder(nodes);
  const world = timeline.worldAt(0, recorder.listen);
  recorder.notePhases(world);
  timeline.advance(world, timeline.totalEvents, () => recorder.notePhases(world));
  const faults = describeFaults(world);
  world.dispose();
  const told = tellRun(timeline);
  const events = recorder.events.slice(-MAX_EVENTS).map((event): PageEvent => {
    const sentences = told.get(event.index) ?? [];
    const chosen = story?.filter(({ eventIndex }) => eventIndex === event.index) ?? sentences.filter(isTurningPoint);
    return {
      ...event,
      ...(sentences.length > 0 && { text: inLines(sentences), isTold: true }),
      ...(chosen.length > 0 && { story: inLines(chosen) }),
    };
  });
  return { nodeNames: recorder.nodeNames, events, phases: recorder.phases, faults, violation, endMicros };
}

function isTurningPoint({ importance }: ToldEvent): boolean {
  return importance === 3;
}

function inLines(sentences: readonly StoryLine[]): string {
  return sentences.map(({ text }) => text).join('\n');
}

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };
type RecordedEvent = Mutable<Omit<PageEvent, 'lost'>> & { lost?: LostMessage[] };

class RunRecorder {
  readonly nodeNames: readonly string[];
  readonly phases: Phase[][];
  readonly events: RecordedEvent[] = [{ index: 0, atMicros: 0, kind: 'start', text: 'All nodes boot', isTold: false }];
  readonly #narrators: readonly Narrator[];
  readonly #ids: ReadonlyMap<string | undefined, number>;
  /** The event that sent each message last, by link. */
  readonly #sends = new WeakMap<object, Map<string, RecordedEvent>>();

  constructor(nodes: readonly NodeSpec[]) {
    this.nodeNames = nodes.map(({ name }) => name);
    this.phases = nodes.map(() => []);
    this.#narrators = nodes.map(({ narrator = {} }) => narrator);
    this.#ids = new Map(nodes.map(({ name }, id) => [name, id]));
  }

  readonly listen = (world: World): ((line: TraceLine) => void) => {
    const causes = new CauseFinder(world);
    return (line) => {
      if (EVENT_KINDS.has(line.kind)) this.#add(line, causes.causeOf(line)?.index);
      else this.#addDetail(line);
      causes.add(line);
    };
  };

  #add(line: TraceLine, cause: number | undefined): void {
    const { i: index, atMicros, kind, type } = line;
    const node = this.#ids.get(line.node);
    const from = this.#ids.get(line.from);
    const label = from === undefined ? undefined : this.#nameMessage(from, line.data);
    this.events.push({
      index,
      atMicros,
      kind,
      ...(type !== undefined && { type }),
      ...(node !== undefined && { node }),
      ...(from !== undefined && { from }),
      ...(label !== undefined && { label }),
      ...(cause !== undefined && { cause }),
      text: this.#describe(line, label),
      isTold: false,
    });
  }

  #addDetail({ kind, type, from, to, data }: TraceLine): void {
    const event = this.events.at(-1)!;
    const link = `${from} ${to}`;
    if (kind === 'send' && typeof data === 'object' && data !== null) {
      const sends = this.#sends.get(data) ?? new Map<string, RecordedEvent>();
      this.#sends.set(data, sends.set(link, event));
    } else if (kind === 'drop') {
      const { message } = data as { readonly message: object };
      const sender = this.#ids.get(from)!;
      const sent = this.#sends.get(message)?.get(link) ?? event;
      sent.lost ??= [];
      sent.lost.push({ to: this.#ids.get(to)!, label: this.#nameMessage(sender, message) });
    } else if (kind === 'note' && type !== 'detail') {
      event.output = event.output === undefined ? String(data) : `${event.output}\n${String(data)}`;
    }
  }

  #nameMessage(sender: number, message: unknown): string {
    return this.#narrators[sender]?.message?.(message) ?? (message as Typed).type;
  }

  /** For events without a sentence of the narrator. */
  #describe({ kind, node, from, type, data }: TraceLine, label: string | undefined): string {
    switch (kind) {
      case 'message':
        return from === node ? `${node} handles its own ${label}` : `${node} receives ${label} from ${from}`;
      case 'timer':
        return `${node} handles timer ${type}`;
      case 'sync':
        return `${node} ends a sync`;
      case 'fault':
        return `Fault ${type}: ${this.#describeFault(data as Fault)}`;
      case 'heal':
        return `End of fault ${type}`;
      default:
        return [node, kind, type].filter((word) => word !== undefined).join(' ');
    }
  }

  #describeFault(fault: Fault): string {
    return describeFault(fault, this.nodeNames, String);
  }

  /** Call this after every event. */
  notePhases({ nodes, queue, eventCount: since }: World): void {
    for (const node of queue.node >= 0 && since > 0 ? [nodes[queue.node]!] : nodes) {
      const phases = this.phases[node.id]!;
      const kind: PhaseKind = !node.isUp
        ? 'down'
        : node.pauseCount > 0
          ? 'paused'
          : (this.#narrators[node.id]?.role?.(node.state) ?? 'up');
      if (phases.at(-1)?.kind !== kind) phases.push({ since, kind });
    }
  }
}

function describeFaults(world: World): PageFault[] {
  return faultStatuses(world).flatMap(({ fault, status }, position) => {
    if (status !== 'active' && status !== 'over') return [];
    const { until = null } = fault as { readonly until?: number };
    const nodes = targetsOf(fault).filter((target) => typeof target === 'number');
    return [{ kind: fault.kind, position, atMicros: fault.at, untilMicros: until, nodes: [...new Set(nodes)] }];
  });
}

/** Returns the sentences of the last events, by event. */
function tellRun(timeline: Timeline): ReadonlyMap<number, readonly ToldEvent[]> {
  const told = new Map<number, ToldEvent[]>();
  const { totalEvents } = timeline;
  if (totalEvents === 0) return told;
  try {
    for (const sentence of tellEvents(timeline, totalEvents - MAX_TOLD, totalEvents))
      told.set(sentence.eventIndex, [...(told.get(sentence.eventIndex) ?? []), sentence]);
  } catch {
    // A narrator may fail on a state that its author did not expect. The page can do without its sentences.
  }
  return told;
}
