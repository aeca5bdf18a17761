/** A whole run at once: its events, the phases of its nodes, and its faults. Plain JSON. */
import {
  CauseFinder,
  EVENT_KINDS,
  faultStatuses,
  targetsOf,
  type Micros,
  type ReportedViolation,
  type TimelineEvent,
  type TraceLine,
  type World,
} from '@barksim/sim-core/internal';
import { START, toRunEvent, withLosses } from './describe-event.ts';
import { MessageFates } from './message-fates.ts';
import type { RunActivity } from './run-activity.ts';
import {
  groupByEvent,
  type EventSentence,
  type NodeSentence,
  type PlacedSentence,
  type RunEvent,
} from './run-event.ts';
import type { RunModel } from './run-model.ts';

export interface RunOverview {
  readonly nodeNames: readonly string[];
  /** Consecutive events. The first one is the start of the run, unless the run is very long. */
  readonly events: readonly OverviewEvent[];
  /** The phases of each node. Indexed by node. */
  readonly phases: readonly (readonly NodePhase[])[];
  readonly faults: readonly FaultSpan[];
  readonly activity: RunActivity;
  readonly violation: ReportedViolation | null;
  readonly endMicros: Micros;
}

export interface OverviewEvent extends RunEvent {
  /** The lines of the story about this event. Missing for events that are not part of it. */
  readonly story?: readonly EventSentence[];
}

export interface NodePhase {
  /** Index of the first event. The phase lasts until the next one. */
  readonly since: number;
  /** `leader` and `candidate`: as the narrator of the node says. */
  readonly kind: 'up' | 'down' | 'paused' | 'leader' | 'candidate';
}

/** A fault that aims at calls has one span for each call that it affects. */
export interface FaultSpan {
  readonly kind: string;
  /** Position in the plan. */
  readonly position: number;
  readonly atMicros: Micros;
  /** Null: until the end of the run. */
  readonly untilMicros: Micros | null;
  readonly nodes: readonly number[];
}

/** An overview has the last events of longer runs. */
const MAX_EVENTS = 200_000;
/** Number of events before the end that narrators tell. Telling them takes about a second. */
const MAX_TOLD = 5_000;

/** `story` explains the violation. A run without one tells its turning points. */
export function recordOverview(model: RunModel, story: readonly PlacedSentence[] | undefined): RunOverview {
  const { timeline, nodes, violation = null } = model;
  const fates = new MessageFates();
  const sentences = tellEnd(model);
  const told = groupByEvent(sentences);
  const chosen = groupByEvent(story ?? sentences.filter(({ importance }) => importance === 3));
  const described: OverviewEvent[] = [];
  const { phases, faults } = traceRun(model, (traced) => {
    fates.add(traced);
    const event = toRunEvent(nodes, traced, told.get(traced.index));
    const lines = chosen.get(traced.index);
    described.push(lines === undefined ? event : { ...event, story: lines });
  });
  const events = described.map((event) => withLosses(nodes, fates, event));
  return {
    nodeNames: nodes.names,
    events,
    phases,
    faults,
    activity: model.activity,
    violation,
    endMicros: timeline.endMicros,
  };
}

/** Executes the run, and passes its events to `visit`. Keeps neither states nor messages, because a run may be long. */
function traceRun(
  { timeline, nodes, activity }: RunModel,
  visit: (event: TimelineEvent) => void,
): Pick<RunOverview, 'phases' | 'faults'> {
  const first = Math.max(0, timeline.totalEvents + 1 - MAX_EVENTS);
  let lines: TraceLine[] = [];
  let current: TimelineEvent = { ...START, lines };
  const world = timeline.worldAt(Math.max(0, first - 1), (listened) => {
    const causes = new CauseFinder(listened);
    return (line) => {
      const { i: index, atMicros, kind } = line;
      if (EVENT_KINDS.has(kind)) {
        if (current.index >= first) visit(current);
        lines = [];
        current = { index, atMicros, header: line, lines, change: undefined, cause: causes.causeOf(line) };
      } else {
        lines.push(line);
      }
      causes.add(line);
    };
  });
  const phases = nodes.names.map((): NodePhase[] => []);
  const notePhase = ({ id, name, isUp, pauseCount, state }: World['nodes'][number]): void => {
    const kind = !isUp ? 'down' : pauseCount > 0 ? 'paused' : (nodes.narratorOf(name).role?.(state) ?? 'up');
    if (phases[id]!.at(-1)?.kind !== kind) phases[id]!.push({ since: world.eventCount, kind });
  };
  world.nodes.forEach(notePhase);
  timeline.advance(world, timeline.totalEvents, () => {
    // An event without a node, such as a fault, may affect all nodes.
    if (world.queue.node < 0) world.nodes.forEach(notePhase);
    else notePhase(world.nodes[world.queue.node]!);
  });
  visit(current);
  const faults = findFaultSpans(world, activity);
  world.dispose();
  return { phases, faults };
}

function findFaultSpans(world: World, { calls }: RunActivity): FaultSpan[] {
  const faulted = calls.filter(({ fault }) => fault !== undefined);
  return faultStatuses(world).flatMap(({ fault, status }, position) => {
    if (status !== 'active' && status !== 'over') return [];
    const { until = null } = fault as { readonly until?: number };
    const nodes = [...new Set(targetsOf(fault).filter((target) => typeof target === 'number'))];
    const span = { kind: fault.kind, position, atMicros: fault.at, untilMicros: until, nodes };
    if (fault.kind !== 'call-fault') return [span];
    const affected = world.faults.calls.affectedCalls.filter((call) => call.position === position);
    return affected.map(({ node, atMicros }) => {
      // A fault counts a long request only after its start.
      const { start, end } =
        faulted.findLast((call) => call.node === world.nodes[node]!.name && call.start.atMicros <= atMicros) ?? {};
      return { ...span, atMicros: start?.atMicros ?? atMicros, untilMicros: end?.atMicros ?? atMicros, nodes: [node] };
    });
  });
}

function tellEnd(model: RunModel): readonly NodeSentence[] {
  const { totalEvents } = model.timeline;
  try {
    return model.narrate(totalEvents - MAX_TOLD, totalEvents).sentences;
  } catch {
    // A narrator may fail on a state that its author did not expect. An overview can do without its sentences.
    return [];
  }
}
