/**
 * The situations that get runs of their own. Some bugs need more than a fault at one call, and a swarm hides
 * them, because its crashes and deploys erase the state that has gone wrong.
 *
 * | focus | finds mistakes in |
 * |---|---|
 * | `outage` | reconnects, and retries that give up |
 * | `slow-calls` | the order of concurrent work (Node.fz: Davis et al., EuroSys 2017) |
 * | `slow-sinks` | the same, and code that starts to read a body after its connection has ended |
 * | `busy-deploy` | the handler of SIGTERM |
 * | `long-outage` | circuit breakers, backoff, and queues that fill |
 * | `start-in-outage` | the start of a program |
 * | `lasting-outage` | periodic jobs, and the code after the last retry |
 * | `closing-outage` | retries that take an accepted connection for a success |
 * | `dead-connection` | heartbeats, timeouts that keep their connection, and the cleanup after half an upload |
 * | `stalls` | code that expects two readings of the date to agree, or a timer to be punctual by the date |
 * | `clocks-back` | durations that the wall clock measures |
 */
import {
  builtInKind,
  drawKind,
  onNodesWith,
  type ProfiledCall,
  type SwarmCluster,
  type TargetingOptions,
  type Turn,
} from '@barksim/authoring/internal';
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
import type { LongTimers } from '../../profile/long-timers.ts';
import { TEST_NODE } from '../../workload/planned-steps.ts';
import { deadConnection, dualStack, noKeepAlive, slowThreadPool } from '../kinds/processes.ts';
import type { Dependency } from './fault-targets.ts';
import { FIRST_OUTAGE_MICROS, planFirstOutage, planOutages } from './lasting-outage.ts';

/** The runs with a focus take these in turn. */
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

/** The outages start their turns at different dependencies, so that early seeds reach more of them. */
const FIRST_DEPENDENCY: Partial<Record<Focus, number>> = { 'long-outage': 2, 'start-in-outage': 4 };

const MAX_ABORTED_UPLOADS = 12;
const MAX_SLOW_CALLS = 24;
/** A slow call takes at most this long, so that it seldom reaches a timeout that the profiling run has not shown. */
const MAX_DELAY_MICROS: Micros = 900 * MILLISECOND;
export const RESTART_MICROS: Micros = 50 * MILLISECOND;
/** A timer of one second is then early by more than the millisecond in which dates count. */
const SLEW_PPM = 3_000;
/** A run with stalls lasts at least this long, and waits at most that long for a timer. */
const STALLS_MICROS = { least: 30 * SECOND, most: 5 * MINUTE };

export interface FocusOptions extends TargetingOptions, SwarmCluster {
  readonly dependencies: readonly Dependency[];
  readonly longTimers: LongTimers | undefined;
  /** Whether the scenario draws this kind of fault. */
  readonly draws: (kind: FaultKind) => boolean;
  /** Whether the scenario lets a wall clock lose time gradually. */
  readonly slewsClocks: boolean;
}

/** `turn` counts the runs with this focus. They take the dependencies, or the deployed groups, in turn. */
export type FocusedRun = Turn<Focus>;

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

/** Returns the faults of a run, or none if the scenario cannot have that situation. */
export function drawFocusedRun(random: RandomStream, run: FocusedRun, options: FocusOptions): Fault[] {
  const faults = GENERATORS[run.item](random, options, run);
  // `stops` decides about kills, and `slewsClocks` about slews.
  if (!faults.every(({ kind }) => kind === 'kill' || kind === 'clock-slew' || options.draws(kind))) return [];
  const hasOutage = faults.some(({ kind }) => kind === 'refused-connections');
  return hasOutage ? [...drawDualStack(random, options, run), ...faults] : faults;
}

/** A second address changes the error of a refused connection. The first run of each focus has the usual error. */
function drawDualStack(random: RandomStream, options: FocusOptions, { turn }: FocusedRun): readonly Fault[] {
  if (turn === 0 || !options.draws('dual-stack') || !random.chance(500_000)) return [];
  return drawKind(dualStack, { random, cluster: options, at: 0, until: options.endMicros });
}

/** Returns a time at which connections are open, and most steps are still to come. */
function drawEarlyTime(random: RandomStream, { endMicros }: FocusOptions): Micros {
  return random.int(Math.ceil(endMicros / 20), Math.ceil(endMicros / 3));
}

/** A timer may call any dependency, so every other run has an outage of them all. */
function drawLastingOutage(random: RandomStream, options: FocusOptions, { turn }: FocusedRun): Fault[] {
  const { dependencies, longTimers } = options;
  if (dependencies.length === 0 || longTimers === undefined) return [];
  const nodes = (turn % 2 === 0 ? dependencies : [random.pick(dependencies)]).flatMap((each) => each.nodes);
  const outages = planOutages(longTimers, random.int(0, FIRST_OUTAGE_MICROS));
  return outages.map((outage) => ({ kind: 'refused-connections', nodes, ...outage }));
}

/** It lasts until retries have given up. A run of fixed length has it until the faults end. */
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

/**
 * Returns the time that the faults of a run with stalls need. Stalls hold up the steps, and schedulers have long
 * timers.
 */
export function stallsMicrosFor({ dueMicros, affordableMicros }: LongTimers): Micros {
  const awaited = dueMicros.filter((due) => due <= STALLS_MICROS.most);
  return Math.min(STALLS_MICROS.least + Math.max(0, ...awaited), affordableMicros);
}

/** The wall clocks also run a little slow. Timers are then early by the date, and a stall passes their deadlines. */
function drawTargetedStalls(random: RandomStream, options: FocusOptions): Fault[] {
  const { dateReaders = [], stopsKnownNodes, slewsClocks, endMicros } = options;
  if (dateReaders.length === 0) return [];
  const where = { nodes: stopsKnownNodes ? [random.pick(dateReaders)] : dateReaders, at: 0, until: endMicros };
  const stalls: Fault = { kind: 'stalls', ...where, stallMicros: 2 * SECOND };
  const slewMicros = -Math.min(Math.ceil((endMicros * SLEW_PPM) / 1_000_000), SECOND);
  return slewsClocks ? [stalls, { kind: 'clock-slew', ...where, slewMicros, ratePpm: SLEW_PPM }] : [stalls];
}

/** Returns one fault for each dependency. The timeouts of a stub are not under test. */
function drawDeadConnections(random: RandomStream, options: FocusOptions): Fault[] {
  return options.dependencies.flatMap(({ nodes: peers, callers }) => {
    const servers = callers.filter((node) => options.servers.includes(node));
    if (servers.length === 0) return [];
    const window = { at: drawEarlyTime(random, options), until: options.endMicros };
    const drawn = drawKind(deadConnection, { random, cluster: { ...options, servers }, ...window });
    return drawn.map((fault) => ({ ...fault, peers }));
  });
}

/** Clients leave while their bodies are still in flight. The other uploads show how the server usually cleans up. */
function drawAbortedUploads(random: RandomStream, options: FocusOptions): CallFault[] {
  const { profile, groups, servers, draws, endMicros } = options;
  if (!draws('call-fault')) return [];
  const uploads = profile.calls
    .filter(({ uploadBytes }) => uploadBytes !== undefined)
    .filter(({ group }) => groups[group]?.some((node) => !servers.includes(node)))
    .flatMap(occurrencesOf);
  return shuffled(random, uploads)
    .slice(0, Math.min(MAX_ABORTED_UPLOADS, Math.ceil(uploads.length / 2)))
    .map(({ call, occurrence }) => ({
      kind: 'call-fault',
      nodes: groups[call.group]!,
      call: call.kind,
      action: 'abort',
      occurrence,
      durationMicros: random.int(MILLISECOND, 20 * MILLISECOND),
      at: 0,
      until: endMicros,
    }));
}

/**
 * All servers step together, as with one time server. A correct system may rely on clocks that roughly agree. Its
 * stored deadlines are late by as much as the step, so the step is no longer than the run can wait.
 */
function drawClocksBack(random: RandomStream, options: FocusOptions): Fault[] {
  const { servers, dateReaders = [], longTimers, endMicros } = options;
  if (dateReaders.length === 0) return [];
  const longestMicros = Math.min(HOUR, longTimers?.affordableMicros ?? endMicros / 3);
  const unitMicros = longestMicros >= MINUTE ? MINUTE : MILLISECOND;
  const stepMicros = -Math.floor(longestMicros / unitMicros) * unitMicros;
  return [{ kind: 'clock-correction', nodes: servers, stepMicros, at: drawEarlyTime(random, options) }];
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

/** Returns delays of many requests and replies, each within its own timeout, so that calls overtake each other. */
function drawSlowCalls(random: RandomStream, { profile, groups, endMicros }: FocusOptions): CallFault[] {
  const sharePpm = random.pick([200_000, 400_000]);
  const calls = profile.calls.filter(
    ({ medium, group }) => (medium === 'proxied' || medium === 'stream') && (groups[group] ?? []).length > 0,
  );
  // A client of the test waits for its slow call, and starts no step that could overtake it.
  const ofServices = calls.filter(({ group }) => group !== TEST_NODE);
  const slow = (ofServices.length > 0 ? ofServices : calls).flatMap((call) =>
    // A frequent call, such as a poll, must not crowd out the others.
    shuffled(random, occurrencesOf(call))
      .filter(() => random.chance(sharePpm))
      .slice(0, MAX_SLOW_CALLS / 2),
  );
  return shuffled(random, slow)
    .slice(0, MAX_SLOW_CALLS)
    .map(({ call, occurrence }) => ({
      kind: 'call-fault',
      nodes: groups[call.group]!,
      call: call.kind,
      action: random.pick(['delay', 'delay-reply', 'delay-reply'] as const),
      occurrence,
      durationMicros: drawDelay(random, call),
      at: 0,
      until: endMicros,
    }));
}

/** While a program waits for a file or for another call, a whole body arrives, and then the end of its connection. */
function drawSlowSinks(random: RandomStream, options: FocusOptions): Fault[] {
  const slowCalls = drawSlowCalls(random, options);
  if (slowCalls.length === 0) return [];
  const drawing = { random, cluster: options, at: 0, until: options.endMicros };
  const added = [slowThreadPool, noKeepAlive].flatMap((definition) => {
    if (!options.draws(definition.kind as FaultKind)) return [];
    return drawKind(definition, drawing).flatMap((fault) => onNodesWith(definition.needs!, fault, options));
  });
  return [...slowCalls, ...added];
}

/**
 * A request takes milliseconds, so a deploy at a random time seldom meets one. Slow calls keep requests in progress.
 */
function drawBusyDeploy(random: RandomStream, options: FocusOptions, { turn }: FocusedRun): Fault[] {
  const { deployed = [], endMicros } = options;
  const slowCalls = drawSlowCalls(random, options);
  if (deployed.length === 0 || slowCalls.length === 0) return [];
  const cluster = { ...options, deployed: [deployed[turn % deployed.length]!] };
  const at = drawEarlyTime(random, options);
  return [...slowCalls, ...drawKind(builtInKind('deploy'), { random, cluster, at, until: endMicros })];
}

function occurrencesOf(call: ProfiledCall): { call: ProfiledCall; occurrence: number }[] {
  return call.times.filter((time) => time > 0).map((_, index) => ({ call, occurrence: index + 1 }));
}

function drawDelay(random: RandomStream, { timeouts }: ProfiledCall): Micros {
  const most = Math.min(MAX_DELAY_MICROS, ...timeouts.map((timeout) => Math.ceil(0.9 * timeout)));
  return random.int(Math.ceil(most / 4), most);
}
