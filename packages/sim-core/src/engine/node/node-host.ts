/** The host that a simulated node program uses. Each node has one. */
import type { Call, Interference } from '../../values/calls.ts';
import type { SimClock } from '../../clock/sim-clock.ts';
import type { Disk } from '../../disk/disk.ts';
import type { ExternalFiles, ExternalDiskFaults } from '../../disk/external-files.ts';
import type { PageCache } from '../../disk/page-cache.ts';
import { SYNC, TIMER } from '../../events/event-kind.ts';
import type { AddedCounts } from '../../values/extension-types.ts';
import type { AnyFault } from '../../values/fault-data.ts';
import { rememberCaller } from '../../guards/call-site.ts';
import type { NodeId, OperationId, TimerId, Typed } from '../../values/ids.ts';
import type { Host, NodeClock, HistoryWriter, Probe } from '../../contract/node-contract.ts';
import { readAlways } from '../../properties/check-result.ts';
import type { RuleFinding } from '../../properties/findings.ts';
import { addCounts, increase } from '../../properties/tested.ts';
import type { RandomStream } from '../../random/stream.ts';
import type { Kernel, NewConnections, RuntimeProbe, Shortcuts } from '../../contract/runtime-probe.ts';
import type { ServerRecording } from '../../contract/server-recordings.ts';
import type { Micros } from '../../values/time.ts';
import type { ActivityTrace } from '../../trace/call-records.ts';
import type { TraceFact } from '../../trace/facts.ts';
import type { Variables } from '../../trace/secrets.ts';
import { InvalidValueError } from '../../validation/contract-error.ts';
import { precedesBoot } from '../faults/call-interceptor.ts';
import type { World } from '../world.ts';
import { NOTIFICATION } from './awaiting-sync-queue.ts';
import { ExitSignal } from '../handlers/exit-signal.ts';
import type { SimNode } from './sim-node.ts';

/** Unwraps Immer drafts in a value passed to the host, and freezes the value under `--strict`. Null if not needed. */
export type Sealing = (<T>(value: T) => T) | null;

export class NodeHost implements Host {
  readonly id: NodeId;
  readonly disk: Disk;
  readonly random: RandomStream;
  readonly clock: NodeClock;
  readonly probe: Probe;
  readonly history: HistoryWriter;
  readonly #world: World;
  readonly #node: SimNode;

  constructor(world: World, node: SimNode) {
    this.id = node.id;
    this.disk = node.disk;
    this.random = node.random;
    this.clock = new HostClock(world, node.clock);
    this.probe = new HostProbe(world, node);
    this.history = new HostHistory(world, node);
    this.#world = world;
    this.#node = node;
  }

  get resolvesNames(): boolean {
    return this.#node.resolvesNames;
  }

  get handsOverMessages(): boolean {
    return this.#world.network.handsOverMessages;
  }

  send(to: NodeId, message: Typed): void {
    const world = this.#world;
    const sealed = world.sealing === null ? message : world.sealing(message);
    world.transmit(this.#node.id, to, world.codes.message(sealed), sealed);
  }

  sendWhenDurable(to: NodeId, message: Typed): void {
    if (!this.#node.queuesDurableSends) {
      this.send(to, message);
      return;
    }
    const { disk, awaitingSync } = this.#node;
    const world = this.#world;
    const sealed = world.sealing === null ? message : world.sealing(message);
    awaitingSync.add(disk.writtenCount, world.checkReceiver(to), world.codes.message(sealed), sealed);
    disk.sync();
  }

  whenDurable(timer: Typed): void {
    const world = this.#world;
    const node = this.#node;
    const sealed = world.sealing === null ? timer : world.sealing(timer);
    const code = world.codes.timer(sealed);
    if (node.disk.isClean) {
      this.#arm(sealed, code, 0);
      return;
    }
    node.awaitingSync.add(node.disk.writtenCount, NOTIFICATION, code, sealed);
    node.disk.sync();
  }

  after(delay: Micros, timer: Typed): TimerId {
    const world = this.#world;
    const sealed = world.sealing === null ? timer : world.sealing(timer);
    return this.#arm(sealed, world.codes.timer(sealed), this.#toVirtual(delay, timer));
  }

  #arm(timer: Typed, code: number, virtualDelay: Micros): TimerId {
    const { timers, id } = this.#node;
    const deadline = this.#world.nowMicros + virtualDelay;
    const slot = timers.add(timer, code, deadline);
    this.#world.queue.push(deadline, this.#tie(), TIMER, id, slot, code, timers.slots[slot]!.ticket, undefined);
    return timers.idOf(slot);
  }

  resetTimer(id: TimerId, delay: Micros): boolean {
    const { timers } = this.#node;
    const slot = timers.slotOf(id);
    if (slot < 0) return false;
    const pending = timers.slots[slot]!;
    const deadline = this.#world.nowMicros + this.#toVirtual(delay, pending.timer!);
    pending.deadline = deadline;
    if (deadline < pending.queuedFor) {
      pending.queuedFor = deadline;
      const ticket = timers.newTicket(slot);
      this.#world.queue.push(deadline, this.#tie(), TIMER, this.id, slot, pending.code, ticket, undefined);
    }
    return true;
  }

  cancelTimer(id: TimerId): void {
    const { timers } = this.#node;
    const slot = timers.slotOf(id);
    if (slot >= 0) timers.release(slot);
  }

  exit(code: number): never {
    throw new ExitSignal(code);
  }

  /** Validates a timer's delay and converts it to virtual time. */
  #toVirtual(delay: Micros, timer: Typed): Micros {
    if (!Number.isInteger(delay) || delay < 0) refuseDelay(this.#node, delay);
    const { interventions, nowMicros } = this.#world;
    const decided = interventions === null ? delay : interventions.nextTimerDelay(this.#node.name, timer.type, delay);
    return this.#node.clock.toVirtual(decided, nowMicros);
  }

  #tie(): number {
    return this.#node.schedule.next() >>> 12;
  }

  // Called by the disk.

  seal<T>(value: T): T {
    return this.#world.sealing === null ? value : this.#world.sealing(value);
  }

  scheduleSyncEnd(delay: Micros, tie: number): void {
    const node = this.#node;
    const { queue, nowMicros } = this.#world;
    queue.push(nowMicros + delay, tie, SYNC, node.id, 0, 0, node.disk.powerLossCount, undefined);
  }

  scheduleReadEnd(timer: Typed, delay: Micros): TimerId {
    const sealed = this.seal(timer);
    return this.#arm(sealed, this.#world.codes.timer(sealed), delay);
  }
}

function refuseDelay({ name }: SimNode, delay: unknown): never {
  throw new InvalidValueError(
    `${name} set a timer with a delay of ${String(delay)}: expected microseconds, an integer >= 0`,
  );
}

class HostClock implements NodeClock {
  readonly #virtual: { readonly nowMicros: Micros };
  readonly #clock: SimClock;

  constructor(virtual: { readonly nowMicros: Micros }, clock: SimClock) {
    this.#virtual = virtual;
    this.#clock = clock;
  }

  wall(): Micros {
    return this.#clock.wall(this.#virtual.nowMicros);
  }

  monotonic(): Micros {
    return this.#clock.monotonic(this.#virtual.nowMicros);
  }
}

class HostProbe implements RuntimeProbe {
  readonly #world: World;
  readonly #node: SimNode;

  constructor(world: World, node: SimNode) {
    this.#world = world;
    this.#node = node;
  }

  get shortcuts(): Shortcuts {
    return this.#world.shortcuts;
  }

  get kernel(): Kernel {
    return this.#node.kernel;
  }

  always(condition: boolean, name: string, expected: string, seen: string, about?: readonly TraceFact[]): void {
    const { tally } = this.#world.results;
    // Some code only calls `always` on failure, so passing runs never list that check (see `Failure.isCheckListed`).
    if (condition === true || tally.checks.has(name)) tally.countCheck(name);
    if (condition === true && typeof name === 'string') return;
    this.#world.faults.calls.throwIfStopped();
    // oxlint-disable-next-line typescript/unbound-method -- not called: marks where the stack trace starts
    const wrong = readAlways(condition, name, seen, () => rememberCaller(this.always)());
    if (wrong === undefined) return;
    const { findings } = this.#world.results;
    if (!findings.isChecked(name, this.#node.id)) findings.ignore(name, wrong, this.#node.id);
    else this.#world.results.findings.violation(name, expected ?? name, wrong, [this.#node.id], about ? { about } : {});
  }

  declareCheck(name: string): void {
    this.#world.results.tally.countCheck(name, 0);
  }

  report(finding: RuleFinding): void {
    const { eventCount, nowMicros } = this.#world;
    const { findings } = this.#world.results;
    findings.add(finding, this.#node.id, { eventIndex: eventCount, atMicros: nowMicros });
  }

  giveUp(property: string, reason: string): void {
    this.#world.results.findings.giveUp(property, reason);
  }

  count(counts: AddedCounts): void {
    const { tally } = this.#world.results;
    tally.added = addCounts(tally.added, counts);
  }

  countRequest(target: NodeId | string): (outcome: string) => void {
    const { nodes } = this.#world;
    const { tally } = this.#world.results;
    return tally.countRequest(this.#node.id, typeof target === 'string' ? target : nodes[target]!.program.kind);
  }

  beginCall(call: Call): Interference | undefined {
    const { calls } = this.#world.faults;
    return calls.isActive ? calls.interceptCall(this.#node, call) : undefined;
  }

  activityTrace(): ActivityTrace | undefined {
    return this.#world.activity;
  }

  countWork(events: number): void {
    this.#world.results.tally.extraWork += events;
  }

  countAction(): void {
    increase(this.#world.results.tally.actions, this.#node.id);
  }

  lookUp(node: NodeId): ReturnType<RuntimeProbe['lookUp']> {
    const { addressChanges, replacement } = this.#world.nodes[node]!;
    return { addressChanges, isInRotation: replacement === undefined };
  }

  stateOf(node: NodeId): unknown {
    const { isUp, state } = this.#world.nodes[node]!;
    return isUp ? state : undefined;
  }

  lastStateOf(node: NodeId): unknown {
    return this.#world.nodes[node]!.state;
  }

  isPaused(node: NodeId): boolean {
    return this.#world.view.isPaused(node);
  }

  isLost(node: NodeId): boolean {
    return this.#world.nodes[node]!.isLost;
  }

  hasOnlyBootFault(): boolean {
    const { fired, faults } = this.#world.faults;
    return fired.length === 1 && precedesBoot(faults[fired[0]!]!);
  }

  isUndisturbed(): boolean {
    const { faults, interventions, nodes } = this.#world;
    const hasFailed = ({ bootCount, downCount, hasExited, expectedExitCount }: SimNode): boolean => {
      const restartCount = Math.max(bootCount - 1, 0);
      const awaitsRestart = downCount > 0 && !hasExited;
      return restartCount + Number(awaitsRestart) > expectedExitCount;
    };
    return faults.fired.length === 0 && interventions?.isEmpty !== false && !nodes.some(hasFailed);
  }

  expectExit(): void {
    this.#node.expectedExitCount += 1;
  }

  countFaultChanges(): number {
    const { fired, active } = this.#world.faults;
    const endedCount = fired.length - active.length;
    return fired.length + endedCount;
  }

  newConnections(): NewConnections {
    return this.#node.newConnections;
  }

  programFaults(): readonly AnyFault[] {
    return this.#node.programFaults;
  }

  openServerRecording<T extends ServerRecording>(create: (saved: string | undefined, run: object) => T): T {
    return this.#world.serverRecordings.open(this.#node.name, create);
  }

  attachFiles(files: ExternalFiles): ExternalDiskFaults {
    return this.#node.disk.attachFiles(files);
  }

  usePageCache(): PageCache {
    return this.#node.disk.usePageCache();
  }

  hasSegmentOffload(): boolean {
    return this.#world.hasSegmentOffload;
  }

  hasOrderedWrites(): boolean {
    return this.#world.hasOrderedWrites;
  }

  hasHadDiskError(): boolean {
    return this.#node.diskErrorBoot === this.#node.bootCount;
  }

  isDiskDurable(): boolean {
    return this.isDiskClean() && this.#node.diskErrorBoot < 0;
  }

  isDiskClean(): boolean {
    return this.#node.disk.isClean;
  }

  finishBlockingSyncs(): void {
    this.#node.disk.finishBlockingSyncs();
  }

  sendSyncedMessages(): void {
    const { awaitingSync, disk, id } = this.#node;
    for (let item; (item = awaitingSync.take(disk.durableCount)) !== null;)
      if (item.to !== NOTIFICATION) this.#world.transmit(id, item.to, item.code, item.payload);
  }

  stall(delay: Micros): void {
    const { nowMicros } = this.#world;
    this.#node.stalledUntilMicros = nowMicros + this.#node.clock.toVirtual(delay, nowMicros);
    this.#node.refreshOpen();
  }

  sometimes(name: string): void {
    this.#world.results.tally.sometimes(name);
  }

  note(text: string | (() => string), isDetail = false): void {
    const { tracer } = this.#world;
    if (tracer === null) return;
    const data = typeof text === 'string' ? text : text();
    tracer.within('note', { node: this.#node.name, ...(isDetail && { type: 'detail' }), data });
  }

  noteFact<Fact extends TraceFact>(create: () => Fact, inWords: (fact: Fact) => string, isDetail = false): void {
    const { tracer } = this.#world;
    if (tracer === null) return;
    const fact = create();
    tracer.within('note', { node: this.#node.name, ...(isDetail && { type: 'detail' }), data: inWords(fact), fact });
  }

  maskSecrets(variables: Variables): <T>(value: T) => T {
    const { secrets } = this.#world.results;
    secrets.texts?.watch(this.#node.name, variables);
    return secrets.mask;
  }

  noteSecret(value: string): void {
    this.#world.results.secrets.texts?.add(value);
  }

  searchForSecrets(text: string): void {
    this.#world.results.secrets.texts?.search(text);
  }
}

class HostHistory implements HistoryWriter {
  readonly #world: World;
  readonly #node: SimNode;

  constructor(world: World, node: SimNode) {
    this.#world = world;
    this.#node = node;
  }

  invoke(operation: unknown): OperationId {
    const world = this.#world;
    world.faults.calls.throwIfStopped();
    const sealed = world.sealing === null ? operation : world.sealing(operation);
    const id = world.history.invoke(this.#node.id, sealed);
    world.interventions?.nextOperation(this.#node.name, id);
    world.tracer?.within('invoke', { node: this.#node.name, data: { id, operation: sealed } });
    return id;
  }

  ok(id: OperationId, result: unknown): void {
    this.#end(id, 'ok', result);
  }

  fail(id: OperationId, reason: string): void {
    this.#end(id, 'failed', reason);
  }

  unknown(id: OperationId, reason: string): void {
    this.#end(id, 'unknown', reason);
  }

  #end(id: OperationId, outcome: 'ok' | 'failed' | 'unknown', result: unknown): void {
    const world = this.#world;
    world.faults.calls.throwIfStopped();
    const sealed = world.sealing === null ? result : world.sealing(result);
    world.history.end(this.#node.id, id, outcome, sealed);
    // Omit results from processes, because strings such as error messages differ between Node.js versions.
    world.fingerprint.mixOutcome(outcome, this.#node.nodeKind.canCheckpoint ? sealed : undefined);
    world.tracer?.within('return', { node: this.#node.name, type: outcome, data: { id, result: sealed } });
  }
}
