/** Implements `WorldView`, which observers, roles and deadlines receive. */
import type { Disk } from '../disk/disk.ts';
import type { DurableView } from '../disk/durable-image.ts';
import { MESSAGE, TIMER } from '../events/event-kind.ts';
import type { AnyFault } from '../values/fault-data.ts';
import type { History } from '../history/history.ts';
import type { NodeId } from '../values/ids.ts';
import type { WorldView } from '../properties/observer.ts';
import type { Micros } from '../values/time.ts';
import { ScenarioError } from '../validation/contract-error.ts';
import type { SimNode } from './node/sim-node.ts';
import type { World } from './world.ts';

export class View implements WorldView {
  readonly nodeCount: number;
  readonly history: History;
  readonly #world: World;
  readonly #nodes: readonly SimNode[];

  /** Create the view only after all nodes exist. */
  constructor(world: World) {
    this.#world = world;
    this.#nodes = world.nodes;
    this.nodeCount = world.nodes.length;
    this.history = world.history;
  }

  #node(id: NodeId): SimNode {
    return this.#nodes[id] ?? refuseNode(id, this.nodeCount);
  }

  nameOf(node: NodeId): string {
    return this.#node(node).name;
  }

  kindOf(node: NodeId): string {
    return this.#node(node).program.kind;
  }

  stateOf(node: NodeId): any {
    return this.#node(node).state;
  }

  isUp(node: NodeId): boolean {
    return this.#node(node).isUp;
  }

  isInterrupted(node: NodeId): boolean {
    return this.#node(node).isInterrupted;
  }

  hasStoppedItself(node: NodeId): boolean {
    const { isRestarting, hasExited, hasExitedCleanly, downCount } = this.#node(node);
    return (isRestarting || (hasExited && hasExitedCleanly)) && downCount === 1;
  }

  isLost(node: NodeId): boolean {
    return this.#node(node).isLost;
  }

  isPaused(node: NodeId): boolean {
    return this.#node(node).pauseCount > 0;
  }

  queueLengthOf(node: NodeId): number {
    return this.#node(node).work.length;
  }

  lastTimerDelayOf(node: NodeId): Micros {
    const { parked, work, timerReleaseMicros } = this.#node(node);
    const isWaiting = work.holds(TIMER) || parked.some(({ kind }) => kind === TIMER);
    return isWaiting ? this.nowMicros : Math.min(timerReleaseMicros, this.nowMicros);
  }

  bootCountOf(node: NodeId): number {
    return this.#node(node).bootCount;
  }

  diskOf(node: NodeId): Disk {
    return this.#node(node).disk;
  }

  durableDiskOf(node: NodeId): DurableView {
    return this.#node(node).disk.durable;
  }

  durableFileSizesOf(node: NodeId): Readonly<Record<string, number>> {
    const { nodeKind, disk } = this.#node(node);
    const files = nodeKind.inspector.filesOf?.(disk.save()) ?? [];
    return Object.fromEntries(files.flatMap(({ path, durable }) => (durable ? [[path, durable.length]] : [])));
  }

  wallClockOf(node: NodeId): Micros {
    return this.#node(node).clock.wall(this.#world.nowMicros);
  }

  monotonicClockOf(node: NodeId): Micros {
    return this.#node(node).clock.monotonic(this.#world.nowMicros);
  }

  get nowMicros(): Micros {
    return this.#world.nowMicros;
  }

  get handled(): unknown {
    if (this.#world.network.handsOverMessages) this.#world.shortcuts.need('copy-on-receipt');
    return this.#world.handled;
  }

  get handledFrom(): NodeId {
    const { kind, source } = this.#world.queue;
    return kind === MESSAGE ? source : -1;
  }

  get isStateUntouched(): boolean {
    return this.#world.isStateUntouched;
  }

  get startedFaults(): readonly AnyFault[] {
    const { faults, fired } = this.#world.faults;
    return fired.map((position) => faults[position]!);
  }

  get eventCount(): number {
    return this.#world.eventCount;
  }
}

function refuseNode(id: unknown, nodeCount: number): never {
  const hint = id === -1 ? '; afterEvent receives -1 for events that do not belong to a node' : '';
  throw new ScenarioError(
    `unknown node ${JSON.stringify(id)}: expected an id from 0 to ${nodeCount - 1}${hint}`,
    undefined,
  );
}
