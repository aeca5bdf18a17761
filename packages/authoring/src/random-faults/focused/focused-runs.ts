/**
 * Draws focused runs, each of which sets up a single situation. Some bugs need more than a fault on one call, yet a
 * random mix of faults hides them, because its crashes and deploys wipe out the broken state.
 *
 * | focus | finds mistakes in |
 * |---|---|
 * | `outage` | reconnects, and retries that give up |
 * | `slow-calls` | the order of concurrent work (Node.fz: Davis et al., EuroSys 2017) |
 * | `slow-sinks` | the same, and code that starts to read a body after its connection has ended |
 * | `busy-deploy` | SIGTERM handlers |
 * | `long-outage` | circuit breakers, backoff, and queues that fill up |
 * | `start-in-outage` | startup code |
 * | `lasting-outage` | periodic jobs, and the code after the last retry |
 * | `closing-outage` | retries that mistake an accepted connection for success |
 * | `dead-connection` | heartbeats, timeouts that leave the connection open, and cleanup after a partial upload |
 * | `stalls` | code that expects two clock reads to match, or timers to agree with the wall clock |
 * | `clocks-back` | durations measured with the wall clock |
 */
import {
  HOUR,
  MILLISECOND,
  MINUTE,
  SECOND,
  shuffled,
  type CallFault,
  type Fault,
  type FaultKind,
  type Micros,
  type RandomStream,
} from '@barksim/sim-core';
import type { ClockLimits } from '../clock-limits.ts';
import { onNodesWith } from '../draw-swarm-faults.ts';
import type { Dependency, FaultTargets, LongTimers } from '../fault-targets.ts';
import type { SwarmCluster } from '../kinds/drawing.ts';
import { drawKind, type DrawableKind } from '../kinds/generator.ts';
import type { ProfiledCall } from '../profile.ts';
import type { Turn } from '../run-mix.ts';
import type { TargetingOptions } from '../call-choices.ts';
import { FIRST_OUTAGE_MICROS, planFirstOutage, planOutages } from './lasting-outage.ts';

/** Failure situations that each get a run to themselves, with no unrelated faults. Seeds cycle through this list. */
export const FOCUSES = [
  'outage',
  'dead-connection',
  'slow-calls',
  'busy-deploy',
  'lasting-outage',
  'long-outage',
  'slow-sinks',
  'stalls',
  'start-in-outage',
  'outage',
  'clocks-back',
  'closing-outage',
] as const;

export type Focus = (typeof FOCUSES)[number];

/** Each type of outage starts with a different dependency, so that the first few seeds cover more of them. */
const FIRST_DEPENDENCY: Partial<Record<Focus, number>> = { 'long-outage': 2, 'start-in-outage': 4 };

const MAX_ABORTED_UPLOADS = 12;
const MAX_SLOW_CALLS = 24;
const DELAYS = ['delay', 'delay-reply', 'delay-reply'] as const;
/** Caps the delay of a slow call, so that it rarely hits a timeout that the profiling run didn't reveal. */
const MAX_DELAY_MICROS: Micros = 900 * MILLISECOND;
export const RESTART_MICROS: Micros = 50 * MILLISECOND;
/** A slew rate that makes a one-second timer look early by more than a millisecond, the resolution of `Date`. */
const SLEW_PPM = 3_000;
/** The `stalls` fault's base duration (`least`), and the maximum time added so that long timers can fire (`most`). */
const STALLS_MICROS = { least: 30 * SECOND, most: 5 * MINUTE };

export interface FocusOptions
  extends FaultTargets, Omit<TargetingOptions, 'isFifo'>, Pick<SwarmCluster, 'trustsMonotonicClocks'> {
  readonly dependencies: readonly Dependency[];
  readonly definitions: readonly DrawableKind[];
  /** Whether the scenario's random faults may include this kind. */
  readonly draws: (kind: FaultKind) => boolean;
  readonly clockLimits: ClockLimits;
}

/** The situation to set up, and how many earlier runs set up the same one. The count picks the service to disrupt. */
type FocusedRun = Turn<Focus>;

type DrawFocus = (random: RandomStream, options: FocusOptions, run: FocusedRun) => Fault[];

const GENERATORS: Record<Focus, DrawFocus> = {
  outage: drawOutage,
  'long-outage': drawOutage,
  'start-in-outage': drawOutage,
  'lasting-outage': drawLastingOutage,
  'closing-outage': drawClosingOutage,
  'slow-calls': drawSlowCalls,
  'slow-sinks': drawSlowSinks,
  'busy-deploy': drawBusyDeploy,
  'dead-connection': (random, options) => [
    ...drawDeadConnections(random, options),
    ...drawAbortedUploads(random, options),
  ],
  stalls: drawTargetedStalls,
  'clocks-back': drawClocksBack,
};

/** Returns the faults that set up one entry in `FOCUSES`, or none if it isn't possible in this scenario. */
export function drawFocusedRun(random: RandomStream, run: FocusedRun, options: FocusOptions): Fault[] {
  const faults = GENERATORS[run.item](random, options, run);
  // Kills were already checked against `stops`.
  if (!faults.every(({ kind }) => kind === 'kill' || options.draws(kind))) return [];
  const hasOutage = faults.some(({ kind }) => kind === 'refused-connections');
  return hasOutage ? [...drawDualStack(random, options, run), ...faults] : faults;
}

/**
 * Sometimes gives hosts an IPv6 address too, so that Node.js reports a refused connection as an AggregateError. The
 * first run for each entry in `FOCUSES` never does this.
 */
function drawDualStack(random: RandomStream, options: FocusOptions, { turn }: FocusedRun): readonly Fault[] {
  if (turn === 0 || !options.draws('dual-stack') || !random.chance(500_000)) return [];
  return generate('dual-stack', random, options);
}

/** Returns a time at which connections are open, and most workload steps haven't started. */
function drawEarlyTime(random: RandomStream, { endMicros }: FocusOptions): Micros {
  return random.int(Math.ceil(endMicros / 20), Math.ceil(endMicros / 3));
}

/**
 * Draws outages that are in effect when long timers, such as hourly jobs, fire. A timer might call any dependency, so
 * every second run cuts off all of them.
 */
function drawLastingOutage(random: RandomStream, options: FocusOptions, { turn }: FocusedRun): Fault[] {
  const { dependencies, longTimers } = options;
  if (dependencies.length === 0 || longTimers === undefined) return [];
  const nodes = (turn % 2 === 0 ? dependencies : [random.pick(dependencies)]).flatMap((each) => each.nodes);
  const outages = planOutages(longTimers, random.int(0, FIRST_OUTAGE_MICROS));
  return outages.map((outage) => ({ kind: 'refused-connections', nodes, ...outage }));
}

/** Draws a long outage in which a dependency accepts connections and immediately closes them. */
function drawClosingOutage(random: RandomStream, options: FocusOptions, { turn }: FocusedRun): Fault[] {
  const { dependencies, longTimers } = options;
  if (dependencies.length === 0) return [];
  const nodes = (turn % 2 === 0 ? dependencies : [random.pick(dependencies)]).flatMap((each) => each.nodes);
  const window =
    longTimers === undefined
      ? { at: drawEarlyTime(random, options), until: options.endMicros }
      : planFirstOutage(longTimers, random.int(0, FIRST_OUTAGE_MICROS));
  return [{ kind: 'refused-connections', nodes, closes: true, ...window }];
}

/** Returns how long the `stalls` fault must last for the slowed-down workload to finish and long timers to fire. */
export function stallsMicrosFor({ dueMicros, affordableMicros }: LongTimers): Micros {
  const awaited = dueMicros.filter((due) => due <= STALLS_MICROS.most);
  return Math.min(STALLS_MICROS.least + Math.max(0, ...awaited), affordableMicros);
}

/** Stalls the processes that read the date, and slows their wall clocks slightly so that timers seem to fire early. */
function drawTargetedStalls(random: RandomStream, options: FocusOptions): Fault[] {
  const { dateReaders = [], stopsKnownNodes, clockLimits, draws, endMicros } = options;
  if (dateReaders.length === 0) return [];
  const where = { nodes: stopsKnownNodes ? [random.pick(dateReaders)] : dateReaders, at: 0, until: endMicros };
  const stalls: Fault = { kind: 'stalls', ...where, stallMicros: 2 * SECOND };
  const slew: Fault = { kind: 'clock-drift', ...where, driftPpm: -SLEW_PPM, clock: 'wall' };
  const isAllowed = clockLimits.skewMicros === undefined && (clockLimits.driftPpm ?? SLEW_PPM) >= SLEW_PPM;
  return draws('clock-drift') && isAllowed ? [stalls, slew] : [stalls];
}

/** Kills one connection to each dependency. Connections from stubs are spared, because stubs aren't under test. */
function drawDeadConnections(random: RandomStream, options: FocusOptions): Fault[] {
  return options.dependencies.flatMap(({ nodes: peers, callers }) => {
    const servers = callers.filter((node) => options.servers.includes(node));
    if (servers.length === 0) return [];
    const drawn = generate('dead-connection', random, { ...options, servers }, drawEarlyTime(random, options));
    return drawn.map((fault) => ({ ...fault, peers }));
  });
}

/**
 * Makes clients disconnect during up to half of the uploads. The rest are left alone, so that the server's cleanup
 * after an aborted upload can be compared with its normal behavior.
 */
function drawAbortedUploads(random: RandomStream, options: FocusOptions): CallFault[] {
  const { profile, groups, servers, draws } = options;
  if (!draws('call-fault')) return [];
  const uploads = profile.calls
    .filter(({ uploadBytes }) => uploadBytes !== undefined)
    .filter(({ group }) => groups[group]?.some((node) => !servers.includes(node)))
    .flatMap(occurrencesOf);
  return shuffled(random, uploads)
    .slice(0, Math.min(MAX_ABORTED_UPLOADS, Math.ceil(uploads.length / 2)))
    .map((upload) => faultOn(upload, 'abort', random.int(MILLISECOND, 20 * MILLISECOND), options));
}

/**
 * Sets all servers' clocks back together, as a shared time server would, because a correct system may rely on clocks
 * that roughly agree. Stored deadlines then expire later, so the jump is capped to keep the extra wait cheap to
 * simulate.
 */
function drawClocksBack(random: RandomStream, options: FocusOptions): Fault[] {
  const { servers, dateReaders = [], clockLimits, longTimers, endMicros } = options;
  if (dateReaders.length === 0 || clockLimits.skewMicros !== undefined) return [];
  const longestMicros = Math.min(HOUR, longTimers?.affordableMicros ?? endMicros / 3);
  const unitMicros = longestMicros >= MINUTE ? MINUTE : MILLISECOND;
  const stepMicros = -Math.floor(longestMicros / unitMicros) * unitMicros;
  return [{ kind: 'clock-step', nodes: servers, stepMicros, at: drawEarlyTime(random, options) }];
}

function drawOutage(
  random: RandomStream,
  { dependencies, servers, stops, endMicros }: FocusOptions,
  { item: focus, turn }: FocusedRun,
): Fault[] {
  if (dependencies.length === 0) return [];
  const dependency = dependencies[((FIRST_DEPENDENCY[focus] ?? 0) + turn) % dependencies.length]!;
  const nodes = random.chance(500_000) ? dependency.nodes : [random.pick(dependency.nodes)];
  const percent = (least: number, most: number): Micros => Math.ceil((endMicros * random.int(least, most)) / 100);
  const at = percent(5, focus === 'long-outage' ? 20 : 40);
  const until = focus === 'long-outage' ? percent(70, 90) : Math.min(at + random.int(SECOND, 3 * SECOND), endMicros);
  const outage: Fault = { kind: 'refused-connections', nodes, at, until };
  const restartable = dependency.callers.filter((node) => servers.includes(node) && !nodes.includes(node));
  if (focus !== 'start-in-outage' || restartable.length === 0 || !stops.includes('kill')) return [outage];
  return [outage, { kind: 'kill', nodes: [random.pick(restartable)], at, until: Math.min(at + RESTART_MICROS, until) }];
}

/** Delays many requests and replies, each by less than its timeout, so that calls overtake each other. */
function drawSlowCalls(random: RandomStream, options: FocusOptions): CallFault[] {
  const { profile, groups, testGroup } = options;
  const sharePpm = random.pick([200_000, 400_000]);
  const calls = profile.calls.filter(
    ({ medium, group }) => (medium === 'proxied' || medium === 'stream') && (groups[group] ?? []).length > 0,
  );
  // A test client waits for its slow call, so it never starts a step that could overtake it.
  const serviceCalls = calls.filter(({ group }) => group !== testGroup);
  const slow = (serviceCalls.length > 0 ? serviceCalls : calls).flatMap((call) =>
    // A frequent call, such as a poll, must not crowd out the others.
    shuffled(random, occurrencesOf(call))
      .filter(() => random.chance(sharePpm))
      .slice(0, MAX_SLOW_CALLS / 2),
  );
  return shuffled(random, slow)
    .slice(0, MAX_SLOW_CALLS)
    .map((each) => faultOn(each, random.pick(DELAYS), drawDelay(random, each.call), options));
}

/** Slows file I/O and calls, so that an HTTP body can arrive and its connection close before the program reads it. */
function drawSlowSinks(random: RandomStream, options: FocusOptions): Fault[] {
  const slowCalls = drawSlowCalls(random, options);
  if (slowCalls.length === 0) return [];
  const added = (['slow-thread-pool', 'no-keep-alive'] as const).filter(options.draws).flatMap((kind) => {
    const { needs } = findKind(kind, options);
    return generate(kind, random, options).flatMap((fault) => onNodesWith(needs!, fault, options));
  });
  return [...slowCalls, ...added];
}

/** Deploys while slow calls keep requests in flight. Normal requests are so short that a deploy rarely hits one. */
function drawBusyDeploy(random: RandomStream, options: FocusOptions, { turn }: FocusedRun): Fault[] {
  const { deployed = [] } = options;
  const slowCalls = drawSlowCalls(random, options);
  if (deployed.length === 0 || slowCalls.length === 0) return [];
  const cluster = { ...options, deployed: [deployed[turn % deployed.length]!] };
  return [...slowCalls, ...generate('deploy', random, cluster, drawEarlyTime(random, options))];
}

/** Runs a kind's usual generator, for a fault that lasts until all faults end. */
function generate(kind: FaultKind, random: RandomStream, cluster: FocusOptions, at: Micros = 0): readonly Fault[] {
  return drawKind(findKind(kind, cluster), { random, cluster, at, until: cluster.endMicros });
}

function findKind(name: FaultKind, { definitions }: FocusOptions): DrawableKind {
  return definitions.find(({ kind }) => kind === name)!;
}

function occurrencesOf(call: ProfiledCall): { call: ProfiledCall; occurrence: number }[] {
  return call.times.filter((time) => time > 0).map((_, index) => ({ call, occurrence: index + 1 }));
}

function faultOn(
  { call, occurrence }: { call: ProfiledCall; occurrence: number },
  action: CallFault['action'],
  durationMicros: Micros,
  { groups, endMicros: until }: FocusOptions,
): CallFault {
  const nodes = groups[call.group]!;
  return { kind: 'call-fault', nodes, call: call.kind, action, occurrence, durationMicros, at: 0, until };
}

function drawDelay(random: RandomStream, { timeouts }: ProfiledCall): Micros {
  const most = Math.min(MAX_DELAY_MICROS, ...timeouts.map((timeout) => Math.ceil(0.9 * timeout)));
  return random.int(Math.ceil(most / 4), most);
}
