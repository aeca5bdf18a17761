/** Describes an event in detail: what it changed, what it depends on, and the node after it. */
import { createPalette, DebugCursor, DebugSession, describeChange, formatPath } from '@barksim/debugger';
import {
  explainEvent,
  shownState,
  toPlainJson,
  type NodeSpec,
  type StatePath,
  type Timeline,
  type Typed,
  type World,
} from '@barksim/sim-core/internal';
import type { EventDetails, Reason } from './page-run.ts';

/** Ids of timers change all the time, and mean nothing to a reader. */
const TIMER = /timer$/i;
const MAX_REASONS = 8;
const MAX_PATHS = 4;
const DISK_WIDTH = 100;

export class EventDescriber {
  readonly #cursor: DebugCursor;
  readonly #session: DebugSession;
  readonly #nodes: readonly NodeSpec[];
  #origins: readonly number[] | undefined;

  constructor(timeline: Timeline) {
    const { scenario, plan, bug } = timeline;
    this.#cursor = new DebugCursor(timeline);
    this.#nodes = scenario.build(plan, bug).nodes;
    this.#session = new DebugSession(this.#cursor, {
      palette: createPalette(false),
      width: DISK_WIDTH,
      nodeNames: this.#cursor.vocabulary.nodes,
      describe: () => undefined,
    });
  }

  describe(index: number): EventDetails {
    this.#cursor.moveTo(index);
    const { header, change } = this.#cursor.event;
    const { world } = this.#cursor;
    const node = world.nodes.find(({ name }) => name === header.node);
    return world.secrets.mask({
      index,
      changes: change === undefined ? [] : describeChange(change).filter(({ path }) => !TIMER.test(path)),
      reasons: this.#findReasons(index),
      payload: toPlainJson(header.data),
      nodes: this.#describeNodes(world),
      disk: node === undefined ? [] : this.#session.execute(`disk "${node.name}"`).lines,
      ...(node?.isUp === true && { state: toPlainJson(shownState(node)) }),
    });
  }

  #findReasons(index: number): Reason[] {
    if (!this.#cursor.timeline.hasCheckpoints) return this.#findOrigins(index);
    const { cause, reads } = explainEvent(this.#cursor.timeline, index);
    const writes = reads.filter((write) => write.index > 0 && write.index !== cause?.index);
    return [
      ...(cause === undefined
        ? []
        : [{ index: cause.index, relation: `${cause.header?.node ?? 'the start'} ${cause.how}` }]),
      ...writes.slice(0, MAX_REASONS).map((write) => ({ index: write.index, relation: listPaths(write.paths) })),
    ];
  }

  /** Returns the requests, timers and other events that led to an event of a process. Skips acknowledgements etc. */
  #findOrigins(index: number): Reason[] {
    const origins = (this.#origins ??= this.#listOrigins());
    const reasons: Reason[] = [];
    for (let at = origins[index]!; at > 0 && reasons.length < MAX_REASONS; at = origins[at]!)
      reasons.push({ index: at, relation: '' });
    return reasons;
  }

  /** Returns the latest origin of each event, or 0. Takes one pass, because going back executes processes from the start. */
  #listOrigins(): number[] {
    const { timeline, inspectors } = this.#cursor;
    const origins = [0];
    const isRoutine = [false];
    for (let index = 1; index <= timeline.totalEvents; index += 1) {
      const { header, cause } = timeline.eventAt(index);
      const { node = '', data } = header;
      const before = cause?.index ?? 0;
      origins.push(isRoutine[before]! ? origins[before]! : before);
      isRoutine.push(data !== undefined && inspectors.get(node)?.isRoutine?.(data as Typed) === true);
    }
    return origins;
  }

  #describeNodes({ nodes }: World): string[] {
    const names = nodes.map(({ name }) => name);
    return nodes.map((node, id) => (node.isUp ? (this.#nodes[id]?.narrator?.node?.(node.state, names) ?? '') : 'down'));
  }
}

function listPaths(paths: readonly StatePath[]): string {
  const shown = paths.slice(0, MAX_PATHS).map(formatPath).join(', ');
  return paths.length > MAX_PATHS ? `${shown} and ${paths.length - MAX_PATHS} more` : shown;
}
