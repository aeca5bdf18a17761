/** Builds a plain JSON overview of a whole run: its events, its faults and each node's status over time. */
import {
  EVENT_KINDS,
  findFaultDefinition,
  targetsOf,
  type HeldItem,
  type Micros,
  type Replica,
  type ReportedViolation,
  type TimelineEvent,
  type TraceLine,
} from '@barksim/sim-core';
import { CauseFinder, faultStatuses, type World } from '@barksim/sim-core/internal';
import { toRunEvent, toRunMessage, withLosses } from './describe-event.ts';
import { MessageFates } from './message-fates.ts';
import { findSplit, type NetworkSplit } from './partitions.ts';
import { clockMicrosOf } from './replayed-events.ts';
import type { RunActivity } from './run-activity.ts';
import {
  groupByEvent,
  type EventSentence,
  type NodeSentence,
  type PlacedSentence,
  type RunEvent,
  type RunMessage,
} from './run-event.ts';
import { RunFields } from './run-fields.ts';
import type { RunModel } from './run-model.ts';
import { followOperations, type RunOperation } from './run-operations.ts';
import { isTurningPoint } from './turning-points.ts';
import { isSameValue } from '../rendering/short-texts.ts';

export interface RunOverview {
  readonly nodeNames: readonly string[];
  /**
   * The nodes to show in a large cluster, most relevant first: the nodes in the report's `look at` event,
   * then the nodes involved in the violation, and then any others in the events that led to it.
   */
  readonly storyNodes: readonly string[];
  /** Consecutive events. The first one is the start of the run, unless the run is very long. */
  readonly events: readonly OverviewEvent[];
  /** When each node was up, down, paused, a leader or a candidate. Indexed by node id. */
  readonly phases: readonly (readonly NodePhase[])[];
  /** Changes to each node's term, role and log, indexed by node id. Empty unless `Narrator.replica` is defined. */
  readonly replicas: readonly (readonly ReplicaChange[])[];
  /** Changes to the items (such as file chunks) on each node, indexed by node id. Empty without `Narrator.holdings`. */
  readonly holdings: readonly (readonly HoldingsChange[])[];
  readonly operations: readonly RunOperation[];
  readonly faults: readonly FaultSpan[];
  /** How the network's partitions change over time. */
  readonly splits: readonly NetworkSplit[];
  /** If the run ends at the violation, the messages that its last event sent to other nodes. They never arrive. */
  readonly lastSent: readonly RunMessage[];
  readonly activity: RunActivity;
  readonly violation: ReportedViolation | null;
  readonly endMicros: Micros;
}

export interface OverviewEvent extends RunEvent {
  /** The failure report's sentences about this event. Missing if the report doesn't mention it. */
  readonly story?: readonly EventSentence[];
}

export interface ReplicaChange {
  /** Index of the event that made the change. */
  readonly since: number;
  /** Null if the state isn't available, for example during recovery. A node that is down keeps its last state. */
  readonly replica: Replica | null;
}

export interface HoldingsChange {
  /** Index of the event that made the change. */
  readonly since: number;
  /** The items that the node stores, such as file chunks, or null if `Narrator.holdings` can't list them. */
  readonly holdings: readonly HeldItem[] | null;
}

export interface NodePhase {
  /** Index of the event at which the node took on this status. The status lasts until the node's next `NodePhase`. */
  readonly since: number;
  /** The node's status. `leader` and `candidate` only appear if the scenario's `Narrator` reports roles. */
  readonly kind: 'up' | 'down' | 'paused' | 'leader' | 'candidate';
}

/** The period during which a fault is active. A call fault has one span per call that it hits. */
export interface FaultSpan {
  readonly kind: string;
  /** The fault's index in the plan. */
  readonly position: number;
  readonly atMicros: Micros;
  /** The end time, or null if the fault lasts until the end of the run. */
  readonly untilMicros: Micros | null;
  readonly nodes: readonly number[];
  /** Whether the fault partitions the network, in which case `splits` shows its effect. */
  readonly isPartition: boolean;
}

/** Maximum number of events in an overview. Longer runs keep only their last events. */
const MAX_EVENTS = 200_000;
/**
 * How many of the last events to describe in words. Describing 5,000 takes about a second. The limit is higher if there
 * is no story (the events that explain a violation), because any event might then matter.
 */
const MAX_NARRATED = { withStory: 5_000, withoutStory: 50_000 };
/** If a run has fewer major events (such as elections) than this, the overview highlights lesser events too. */
const MIN_TURNING_POINTS = 5;

/**
 * Builds the overview, calling `watch` after each event. The result's `fields` is undefined if there are no tables of
 * state fields to show.
 *
 * `getStory` returns the events that explain the violation. Without them, the overview highlights major events, log
 * output and faults. If the run has no checkpoints, this function first replays and records it. `getStory` is called
 * afterward, so that it can reuse that recording.
 */
export function buildOverview(
  model: RunModel,
  getStory: () => readonly PlacedSentence[] | undefined,
  watch?: (world: World) => void,
): { readonly run: RunOverview; readonly fields: RunFields | undefined } {
  const { timeline, nodes, violation = null } = model;
  const first = Math.max(0, timeline.totalEvents + 1 - MAX_EVENTS);
  const changes = followChanges(model);
  const onWorld = (world: World): void => {
    if (world.eventCount >= first - 1) changes.note(world);
    if (world.eventCount >= first) watch?.(world);
  };
  const recorded = timeline.hasCheckpoints ? undefined : model.record(first, onWorld);
  const story = getStory();
  const fates = new MessageFates();
  const operations = followOperations(model);
  const narratedCount = story === undefined ? MAX_NARRATED.withoutStory : MAX_NARRATED.withStory;
  // A replay that records states can diverge. The overview still works without the narration.
  const narration = orNull(() => model.narrate(timeline.totalEvents - narratedCount, timeline.totalEvents));
  const sentences = narration?.sentences ?? [];
  const narrated = groupByEvent(sentences);
  const chosen = groupByEvent(story ?? chooseTurningPoints(sentences));
  const described: OverviewEvent[] = [];
  const lastSent: RunMessage[] = [];
  const visit = (traced: TimelineEvent): void => {
    fates.add(traced);
    operations.add(traced);
    const event = toRunEvent(nodes, traced, narrated.get(traced.index));
    if (traced.index === violation?.eventIndex && traced.index === timeline.totalEvents) {
      const sent = traced.lines.filter(({ kind, from, to }) => kind === 'send' && from !== to);
      lastSent.push(...sent.map((line) => toRunMessage(nodes, line)));
    }
    const isShown = story === undefined && (event.targets !== undefined || event.output !== undefined);
    const lines = chosen.get(traced.index) ?? (isShown ? event.sentences : undefined);
    if (lines !== undefined) described.push({ ...event, story: lines });
    // A failed check's deadline adds nothing to the violation itself.
    else if (event.kind === 'deadline' && event.index === violation?.eventIndex)
      described.push({ ...event, sentences: [] });
    else described.push(event);
  };
  if (recorded === undefined) traceRun(model, first, visit, onWorld);
  else recorded.forEach(visit);
  const events = described.map((event) => withLosses(nodes, fates, event));
  const run = {
    nodeNames: nodes.names,
    storyNodes: listStoryNodes(story ?? [], events, violation?.nodes ?? []),
    events,
    ...changes.finish(),
    operations: [...operations.byId.values()],
    lastSent,
    activity: model.activity,
    violation,
    endMicros: timeline.endMicros,
  };
  const hasNarratedGrid = [...run.replicas, ...run.holdings].some(({ length }) => length > 0);
  return { run, fields: hasNarratedGrid || narration === null ? undefined : RunFields.of(model, narration, run) };
}

function listStoryNodes(
  story: readonly PlacedSentence[],
  events: readonly OverviewEvent[],
  involved: readonly string[],
): string[] {
  const nodesOf = ({ eventIndex }: PlacedSentence): string[] => {
    const { node, arrival } = events[eventIndex - events[0]!.index] ?? {};
    return [node, arrival?.from].filter((name) => name !== undefined);
  };
  const marked = story.filter(({ isMarked }) => isMarked);
  return [...new Set([...marked.flatMap(nodesOf), ...involved, ...story.toReversed().flatMap(nodesOf)])];
}

function chooseTurningPoints(sentences: readonly NodeSentence[]): NodeSentence[] {
  const turningPoints = sentences.filter(isTurningPoint);
  return turningPoints.length >= MIN_TURNING_POINTS
    ? turningPoints
    : sentences.filter(({ importance }) => importance >= 2);
}

/** Replays the run and passes each event to `visit`. Doesn't keep states or messages, because runs can be long. */
function traceRun(
  { timeline }: RunModel,
  first: number,
  visit: (event: TimelineEvent) => void,
  onWorld: (world: World) => void,
): void {
  let lines: TraceLine[] = [];
  const header = { i: 0, atMicros: 0, kind: 'start' };
  let current: TimelineEvent = { index: 0, atMicros: 0, header, lines, change: undefined };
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
  onWorld(world);
  timeline.advance(world, timeline.totalEvents, () => onWorld(world));
  visit(current);
  world.dispose();
}

/** Tracks changes to nodes, links and faults during a replay. Call `note` after each event. */
function followChanges(model: RunModel) {
  const { nodes } = model;
  let world: World;
  const phases = nodes.names.map((): NodePhase[] => []);
  const replicas = nodes.names.map((): ReplicaChange[] => []);
  const holdings = nodes.names.map((): HoldingsChange[] => []);
  const splits: NetworkSplit[] = [];
  const noteNode = ({ id, name, isUp, pauseCount, state }: World['nodes'][number]): void => {
    let kind: NodePhase['kind'] = 'down';
    if (isUp) kind = pauseCount > 0 ? 'paused' : (nodes.narratorOf(name).role?.(state) ?? 'up');
    if (phases[id]!.at(-1)?.kind !== kind) phases[id]!.push({ since: world.eventCount, kind });
    const { replica: read, holdings: list } = nodes.narratorOf(name);
    if (list !== undefined) {
      const holder = { node: name, clockMicros: clockMicrosOf(world, id), nodeNames: nodes.names };
      const held = orNull(() => list(state, holder));
      if (!isSameValue(held, holdings[id]!.at(-1)?.holdings))
        holdings[id]!.push({ since: world.eventCount, holdings: held });
    }
    if (read === undefined) return;
    // Read even if the node is down, because its disk can still change. A violation can leave the state unreadable.
    const replica = orNull(() => read(state, world.view.durableDiskOf(id), nodes.names));
    if (isSameValue(replica, replicas[id]!.at(-1)?.replica) || (replica === null && !isUp)) return;
    replicas[id]!.push({ since: world.eventCount, replica });
  };
  const noteAll = (): void => {
    world.nodes.forEach(noteNode);
    const split = findSplit(world, nodes);
    const { sides = [], cuts = [] } = splits.at(-1) ?? {};
    if (!isSameValue([split.sides, split.cuts], [sides, cuts])) splits.push(split);
  };
  return {
    note(current: World): void {
      // An event without a node, such as a fault, can affect all nodes.
      const affectsAll = current !== world || current.queue.node < 0;
      world = current;
      if (affectsAll) noteAll();
      else noteNode(world.nodes[world.queue.node]!);
    },
    finish: () => ({ phases, replicas, holdings, faults: findFaultSpans(world, model.activity), splits }),
  };
}

function findFaultSpans(world: World, { calls }: RunActivity): FaultSpan[] {
  const faulted = calls.filter(({ fault }) => fault !== undefined);
  return faultStatuses(world).flatMap(({ fault, status }, position) => {
    if (status !== 'active' && status !== 'over') return [];
    const { until = null } = fault as { readonly until?: number };
    const nodes = [...new Set(targetsOf(fault).filter((target) => typeof target === 'number'))];
    const isPartition = findFaultDefinition(fault.kind)?.family === 'partitions';
    const span = { kind: fault.kind, position, atMicros: fault.at, untilMicros: until, nodes, isPartition };
    if (fault.kind !== 'call-fault') return [span];
    const affected = world.faults.calls.affectedCalls.filter((call) => call.position === position);
    return affected.map(({ node, atMicros }) => {
      // A fault can hit a long request after it started, so look back for the start.
      const { start, end } =
        faulted.findLast((call) => call.node === world.nodes[node]!.name && call.start.atMicros <= atMicros) ?? {};
      return { ...span, atMicros: start?.atMicros ?? atMicros, untilMicros: end?.atMicros ?? atMicros, nodes: [node] };
    });
  });
}

function orNull<Value>(read: () => Value | undefined): Value | null {
  try {
    return read() ?? null;
  } catch {
    return null;
  }
}
