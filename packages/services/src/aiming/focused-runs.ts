/**
 * Draws runs with one kind of trouble, and no other fault. Some bugs need more than a fault at one call, and a swarm hides
 * them, because its crashes and deploys erase the state that has gone wrong.
 *
 * | focus | finds mistakes in |
 * |---|---|
 * | `outage` | reconnects, and retries that give up |
 * | `slow-calls` | the order of concurrent work (Node.fz: Davis et al., EuroSys 2017) |
 * | `busy-deploy` | the handler of SIGTERM |
 * | `long-outage` | circuit breakers, backoff, and queues that fill |
 * | `start-in-outage` | the start of a program |
 */
import type { AimOptions, RehearsedCall } from '@barksim/authoring/internal';
import {
  findFaultDefinition,
  MILLISECOND,
  SECOND,
  shuffled,
  type CallFault,
  type Fault,
  type Micros,
  type RandomStream,
  type SwarmCluster,
} from '@barksim/sim-core';
import type { Dependency } from '../profile/fault-targets.ts';
import { TEST_NODE } from '../planned-steps.ts';

export type Focus = 'outage' | 'slow-calls' | 'busy-deploy' | 'long-outage' | 'start-in-outage';

/** The runs with a focus take these in turn. */
const FOCUSES: readonly Focus[] = [
  'outage',
  'slow-calls',
  'busy-deploy',
  'long-outage',
  'slow-calls',
  'start-in-outage',
];

const MAX_SLOW_CALLS = 24;
/** A slow call takes at most this long, so that it seldom reaches a timeout that the rehearsal has not shown. */
const MAX_DELAY_MICROS: Micros = 900 * MILLISECOND;
const RESTART_MICROS: Micros = 50 * MILLISECOND;

/** The lists are empty, and the flag is false, if the scenario does not draw that kind of fault. */
export interface FocusOptions extends AimOptions, SwarmCluster {
  readonly dependencies: readonly Dependency[];
  readonly deployed: NonNullable<SwarmCluster['deployed']>;
  readonly delaysCalls: boolean;
}

/** `turn` counts the runs with this focus. They take the dependencies, or the deployed groups, in turn. */
export interface FocusedRun {
  readonly focus: Focus;
  readonly turn: number;
}

/** `place` counts all runs with a focus, from 0. */
export function focusAt(place: number): FocusedRun {
  return { focus: FOCUSES[place % FOCUSES.length]!, turn: Math.floor(place / FOCUSES.length) };
}

/** Returns the faults of a run, or none if the scenario cannot have that trouble. */
export function drawFocusedRun(random: RandomStream, run: FocusedRun, options: FocusOptions): Fault[] {
  if (run.focus === 'slow-calls') return drawSlowCalls(random, options);
  return run.focus === 'busy-deploy' ? drawBusyDeploy(random, run, options) : drawOutage(random, run, options);
}

function drawOutage(
  random: RandomStream,
  { focus, turn }: FocusedRun,
  { dependencies, servers, stops, endMicros }: FocusOptions,
): Fault[] {
  if (dependencies.length === 0) return [];
  const dependency = dependencies[turn % dependencies.length]!;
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
function drawSlowCalls(random: RandomStream, { profile, groups, endMicros, delaysCalls }: FocusOptions): CallFault[] {
  if (!delaysCalls) return [];
  const sharePpm = random.pick([200_000, 400_000]);
  const calls = profile.calls.filter(
    ({ medium, group }) => (medium === 'proxied' || medium === 'stream') && (groups[group] ?? []).length > 0,
  );
  // A client of the test waits for its slow call, and starts no step that could overtake it.
  const ofServices = calls.filter(({ group }) => group !== TEST_NODE);
  const slow = (ofServices.length > 0 ? ofServices : calls).flatMap((call) =>
    // A frequent call, such as a poll, must not crowd out the others.
    shuffled(random, occurrencesOf(call, call.times.filter((time) => time > 0).length))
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

/** A request takes milliseconds, so a deploy at a random time seldom meets one. Slow calls keep requests in progress. */
function drawBusyDeploy(random: RandomStream, { turn }: FocusedRun, options: FocusOptions): Fault[] {
  const { deployed, endMicros } = options;
  const slowCalls = drawSlowCalls(random, options);
  if (deployed.length === 0 || slowCalls.length === 0) return [];
  const cluster = { ...options, deployed: [deployed[turn % deployed.length]!] };
  const at = random.int(Math.ceil(endMicros / 20), Math.ceil(endMicros / 3));
  return [...slowCalls, ...findFaultDefinition('deploy')!.draw({ random, cluster, at, until: endMicros })];
}

function occurrencesOf(call: RehearsedCall, count: number): { call: RehearsedCall; occurrence: number }[] {
  return Array.from({ length: count }, (_, index) => ({ call, occurrence: index + 1 }));
}

function drawDelay(random: RandomStream, { timeouts }: RehearsedCall): Micros {
  const most = Math.min(MAX_DELAY_MICROS, ...timeouts.map((timeout) => Math.ceil(0.9 * timeout)));
  return random.int(Math.ceil(most / 4), most);
}
