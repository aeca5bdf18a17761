/** Tells the random fault generator which services it can target, and sizes each run's workload to suit its faults. */
import {
  FOCUSES,
  planFirstOutage,
  planOutages,
  runMixOf,
  stallsMicrosFor,
  takeTurn,
  type BlackBoxes,
  type Cluster,
  type ExtendedScenario,
  type FaultPlan,
  type FaultSteering,
  type FaultTargets,
} from '@barksim/authoring/internal';
import { MILLISECOND, SECOND, type FaultKind, type Plan } from '@barksim/sim-core';
import { profileOf, type ServiceProfile } from '../../profile/learn-profile.ts';
import type { FaultNeeds } from '../../workload/draw-workload.ts';
import { TEST_NODE } from '../../workload/planned-steps.ts';
import { PROXY_ANSWERS } from '../effects/connection-proxy.ts';
import {
  findDateTargets,
  findFailoverTargets,
  findMemberGroups,
  findPeers,
  findTrafficTargets,
  needsProfile,
} from './fault-targets.ts';

/** Fault kinds left out of the default random mix. Only runs that test one situation, such as a failover, use them. */
const FOCUSED_KINDS: readonly FaultKind[] = ['refused-connections', 'dead-connection', 'slow-thread-pool'];
/** Fault kinds to skip if all servers are Linux programs, because they would only affect the test's own client. */
const CLIENT_KINDS: readonly FaultKind[] = ['stalls', 'no-keep-alive', 'dual-stack'];

/** The minimum length of a calm run's fault period, because its faults need time to do harm. */
const CALM_MICROS = 6 * SECOND;
/** The minimum length of the fault period for a cluster of Linux programs, in election timeouts. */
const MIN_TIMEOUTS = 10;

/** The events in a Linux program that can trigger a fault. `servers/src/relay/server-moments.ts` detects them. */
const BLACK_BOX_MOMENTS: BlackBoxes['moments'] = [
  { when: 'server/answers', does: 'promises', isFrequent: true, weight: 2 },
  { when: 'server/sends-during-sync', does: 'promises', isFrequent: true, weight: 2 },
  { when: 'server/syncs', isFrequent: true },
  { when: 'server/sends', isFrequent: true, weight: 2 },
  // Matches any log line, to catch those that are only printed during recovery.
  { when: 'prints:', isFrequent: true, weight: 3 },
];
/** The election timeouts to assume if the profiling run couldn't measure one, as with a single server. */
const GUESSED_TIMEOUTS = [300 * MILLISECOND, SECOND, 2 * SECOND];

export class ServiceFaults implements FaultSteering {
  readonly proxyCodes: readonly number[] = [...PROXY_ANSWERS.keys()];
  readonly #scenario: ExtendedScenario;
  readonly #faults: FaultPlan;
  #dateTargets: Partial<FaultTargets> | undefined;

  constructor(scenario: ExtendedScenario) {
    this.#scenario = scenario;
    this.#faults = scenario.faults;
  }

  findTargets(cluster: Cluster): Partial<FaultTargets> {
    const profile = profileOf(this.#scenario);
    const { traffic, contacts } = profile;
    const replicated = findFailoverTargets(this.#faults, profile, cluster);
    const targets = {
      replicated,
      memberGroups: findMemberGroups(replicated, traffic, cluster),
      areBlackBoxes: cluster.hasOnlyBlackBoxes,
      hasFileCalls:
        cluster.hasOnlyBlackBoxes && this.#faults.draws('call-fault') && profile.calls.some(isServerFileCall),
      peers: findPeers(this.#faults, contacts, cluster),
      longTimers: profile.longTimers,
      testGroup: TEST_NODE,
      awaitsFailovers: profile.pace !== undefined,
    };
    if (!needsProfile(this.#faults, cluster)) return targets;
    const picksDate = this.#scenario.startDateMillis === undefined && this.#faults.allows('start-date');
    this.#dateTargets ??= findDateTargets(picksDate ? traffic.timeZones : {}, cluster);
    return { ...findTrafficTargets(this.#faults, traffic, cluster), ...this.#dateTargets, ...targets };
  }

  describeBlackBoxes(): BlackBoxes {
    const { rareLines, electionMicros, timeouts } = profileOf(this.#scenario);
    return {
      moments: BLACK_BOX_MOMENTS,
      rareMoments: rareLines.map((kind) => ({ when: `prints:${kind}`, weight: 2 })),
      progress: ['server/answers'],
      timeouts: electionMicros === undefined ? GUESSED_TIMEOUTS : timeouts,
      // Booting a JVM takes seconds of CPU time.
      minUptimeMicros: 2 * SECOND,
    };
  }

  isInSwarms(kind: FaultKind, targets: FaultTargets): boolean {
    // Swarm testing picks delays much shorter than an election timeout. Leave `slow-link` to triggers, which scale
    // their delays to the timeout.
    if (kind === 'slow-link') return profileOf(this.#scenario).electionMicros === undefined;
    if (kind === 'call-fault') return targets.areBlackBoxes !== true || targets.hasFileCalls === true;
    if (targets.areBlackBoxes !== true) return !FOCUSED_KINDS.includes(kind);
    // Linux programs have no focused runs, so these three join the mix if they have a connection to hit.
    if (kind === 'idle-drop') return targets.paths?.some(({ staysIdle }) => staysIdle) === true;
    if (kind === 'dead-connection' || kind === 'refused-connections') return (targets.dependencies ?? []).length > 0;
    return !FOCUSED_KINDS.includes(kind) && !CLIENT_KINDS.includes(kind);
  }

  /** Returns how long and how busy a run's workload must be for its random faults to have an effect. */
  needsOf(plan: Plan, seed: string): FaultNeeds {
    if (!this.#faults.isDrawn) return { timeouts: [], load: 'usual' };
    const targets = this.findTargets(this.#scenario.clusterFor(plan));
    const { affordableMicros } = profileOf(this.#scenario).longTimers!;
    return {
      timeouts: this.#faults.timeoutsOf(this.#scenario.profile()),
      load: 'usual',
      // Replicated servers exchange heartbeats, so even idle time between steps costs CPU time.
      ...(targets.replicated!.length > 0 && { affordableMicros }),
      ...this.#needsOfMix(targets, seed),
    };
  }

  #needsOfMix(targets: Partial<FaultTargets>, seed: string): Partial<FaultNeeds> {
    const mix = runMixOf(this.#faults, seed, targets);
    const profile = profileOf(this.#scenario);
    if (profile.electionMicros !== undefined) {
      const chainMicros = MIN_TIMEOUTS * Math.max(...this.#faults.timeoutsOf(profile));
      return { load: 'spread', minMicros: Math.max(this.#faults.failoverMicros, chainMicros) };
    }
    if (mix.sort === 'failovers' || mix.sort === 'triggers')
      return { load: 'spread', minMicros: this.#faults.failoverMicros };
    if (mix.sort === 'calm') return { load: 'spread', minMicros: CALM_MICROS };
    const focus = mix.sort === 'focus' ? takeTurn(FOCUSES, mix.place).item : undefined;
    const slowsCalls = focus === 'slow-calls' || focus === 'slow-sinks' || focus === 'busy-deploy';
    if (slowsCalls && this.#faults.draws('call-fault')) return { load: 'busy' };
    if (focus === 'long-outage' && this.#hasOutages(targets)) return { load: 'long' };
    const longTimers = profile.longTimers!;
    if (focus === 'stalls' && this.#faults.draws('stalls') && (targets.dateReaders ?? []).length > 0)
      return { minMicros: stallsMicrosFor(longTimers) };
    if (focus === 'closing-outage' && this.#hasOutages(targets))
      return { minMicros: planFirstOutage(longTimers).until };
    if (focus !== 'lasting-outage' || !this.#hasOutages(targets)) return {};
    return { minMicros: planOutages(longTimers).at(-1)!.until, unreachedTimers: longTimers.unreached };
  }

  #hasOutages({ dependencies = [] }: Partial<FaultTargets>): boolean {
    return this.#faults.draws('refused-connections') && dependencies.length > 0;
  }
}

/** Whether a server changes a file during the workload. */
function isServerFileCall({ medium, group, times }: ServiceProfile['calls'][number]): boolean {
  return medium === 'file' && group !== TEST_NODE && times.some((time) => time > 0);
}
