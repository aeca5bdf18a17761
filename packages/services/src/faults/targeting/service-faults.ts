/** Declares what random faults need to know about services, and what they need from a workload. */
import {
  runMixOf,
  takeTurn,
  type BlackBoxes,
  type Cluster,
  type DrawTurn,
  type ExtendedScenario,
  type FaultPlan,
  type FaultSteering,
  type FaultTargets,
  type TargetingOptions,
} from '@barksim/authoring/internal';
import {
  MILLISECOND,
  SECOND,
  type Fault,
  type FaultKind,
  type Plan,
  type RandomStream,
  type RandomStreams,
} from '@barksim/sim-core';
import { profileOf } from '../../profile/learn-profile.ts';
import type { FaultNeeds } from '../../workload/draw-workload.ts';
import { PROXY_ANSWERS } from '../effects/connection-proxy.ts';
import { PROCESS_FAULTS } from '../kinds/processes.ts';
import { findMemberGroups, listFailovers } from './failover-runs.ts';
import { findFailoverTargets, findPeers, needsProfile, TargetFinder, type ServiceTargets } from './fault-targets.ts';
import { drawFocusedRun, FOCUSES, stallsMicrosFor, type FocusedRun } from './focused-runs.ts';
import { planFirstOutage, planOutages } from './lasting-outage.ts';

type Targets = FaultTargets & ServiceTargets;

/** The default faults have these kinds only in runs with a focus. */
const FOCUSED_KINDS: readonly FaultKind[] = [
  'refused-connections',
  'dead-connection',
  'slow-thread-pool',
  'lost-member',
];
/** Among black boxes, these kinds would only test the test's own client. */
const KINDS_OF_CLIENTS: readonly string[] = [
  'call-fault',
  'start-date',
  'idle-drop',
  ...PROCESS_FAULTS.map(({ kind }) => kind),
];

/** The faults of a cluster of black boxes last at least this many election timeouts, which is about one chain. */
const MIN_TIMEOUTS = 10;

/** `relay/server-moments.ts` in the package `servers` has their watchers. */
const BLACK_BOX_MOMENTS: BlackBoxes['moments'] = [
  { when: 'server/answers', does: 'promises', isFrequent: true, weight: 2 },
  { when: 'server/sends-during-sync', does: 'promises', isFrequent: true, weight: 2 },
  { when: 'server/syncs', isFrequent: true },
  { when: 'server/sends', isFrequent: true, weight: 2 },
  // This finds the lines that only a recovery has.
  { when: 'prints:', isFrequent: true, weight: 3 },
];
/** For a program whose profiling run shows no election, such as a single server. */
const GUESSED_TIMEOUTS = [300 * MILLISECOND, SECOND, 2 * SECOND];

export class ServiceFaults implements FaultSteering {
  readonly focuses = FOCUSES;
  readonly failoverKinds = ['lost-member'] as const;
  readonly proxyCodes: readonly number[] = [...PROXY_ANSWERS.keys()];
  readonly #scenario: ExtendedScenario;
  readonly #faults: FaultPlan;
  #targetFinder: TargetFinder | undefined;

  constructor(scenario: ExtendedScenario) {
    this.#scenario = scenario;
    this.#faults = scenario.faults;
  }

  findTargets(cluster: Cluster): ServiceTargets {
    const profile = profileOf(this.#scenario);
    const { traffic, contacts } = profile;
    const replicated = findFailoverTargets(this.#faults, profile, cluster);
    const memberGroups = findMemberGroups(replicated, traffic, cluster);
    const peers = findPeers(this.#faults, contacts, cluster);
    const targets = { replicated, memberGroups, areBlackBoxes: cluster.hasOnlyBlackBoxes, peers };
    if (!needsProfile(this.#faults, cluster)) return targets;
    const hasStartDate = this.#scenario.startDateMillis !== undefined;
    this.#targetFinder ??= new TargetFinder(this.#faults, traffic, hasStartDate);
    return { ...this.#targetFinder.find(cluster), ...targets };
  }

  describeBlackBoxes(): BlackBoxes {
    const { rareLines, electionMicros, timeouts } = profileOf(this.#scenario);
    return {
      moments: BLACK_BOX_MOMENTS,
      rareMoments: rareLines.map((kind) => ({ when: `prints:${kind}`, weight: 2 })),
      progress: ['server/answers'],
      timeouts: electionMicros === undefined ? GUESSED_TIMEOUTS : timeouts,
      // Booting a JVM takes seconds of processor time.
      minUptimeMicros: 2 * SECOND,
    };
  }

  isInSwarms(kind: FaultKind, targets: Targets): boolean {
    // A swarm's delays are far below an election timeout. Triggers scale theirs.
    if (kind === 'slow-link') return profileOf(this.#scenario).electionMicros === undefined;
    return !FOCUSED_KINDS.includes(kind) && !(targets.areBlackBoxes === true && KINDS_OF_CLIENTS.includes(kind));
  }

  drawFocus(random: RandomStream, run: FocusedRun, options: Targets & TargetingOptions): Fault[] {
    return drawFocusedRun(random, run, {
      ...options,
      dependencies: options.dependencies ?? [],
      longTimers: profileOf(this.#scenario).longTimers,
      draws: (kind) => this.#faults.draws(kind),
      // A scenario that does not survive a correction of its clocks may not survive a gradual one either.
      slewsClocks: this.#faults.allowsInKit('clock-slew') && this.#faults.allowsInKit('clock-correction'),
      trustsMonotonicClocks: false,
    });
  }

  listFailovers(options: Targets & TargetingOptions): DrawTurn[] {
    // Only a test waits for the end of a failover.
    const draws = (kind: FaultKind): boolean =>
      this.#faults.draws(kind) && (kind !== 'lost-member' || profileOf(this.#scenario).pace !== undefined);
    return listFailovers({ ...options, memberGroups: options.memberGroups!, draws });
  }

  /** Returns what the faults of a run need from its workload. */
  needsOf(plan: Plan, { seed }: RandomStreams): FaultNeeds {
    if (!this.#faults.isDrawn) return { timeouts: [], load: 'usual' };
    const targets = this.findTargets(this.#scenario.clusterFor(plan));
    const { affordableMicros } = profileOf(this.#scenario).longTimers!;
    return {
      timeouts: this.#faults.timeoutsOf(this.#scenario.profile()),
      load: 'usual',
      // Replicated servers exchange heartbeats, so a pause between two steps is not free.
      ...(targets.replicated!.length > 0 && { affordableMicros }),
      ...this.#needsOfMix(targets, seed),
    };
  }

  #needsOfMix(targets: ServiceTargets, seed: string): Partial<FaultNeeds> {
    const mix = runMixOf(this.#faults, seed, targets);
    const profile = profileOf(this.#scenario);
    if (profile.electionMicros !== undefined) {
      const chainMicros = MIN_TIMEOUTS * Math.max(...this.#faults.timeoutsOf(profile));
      return { load: 'spread', minMicros: Math.max(this.#faults.failoverMicros, chainMicros) };
    }
    if (mix.sort === 'failovers' || mix.sort === 'triggers')
      return { load: 'spread', minMicros: this.#faults.failoverMicros };
    const focus = mix.sort === 'focus' ? takeTurn(FOCUSES, mix.place).item : undefined;
    if (
      (focus === 'slow-calls' || focus === 'slow-sinks' || focus === 'busy-deploy') &&
      this.#faults.draws('call-fault')
    )
      return { load: 'busy' };
    if (focus === 'long-outage' && this.#hasOutages(targets)) return { load: 'long' };
    const longTimers = profile.longTimers!;
    if (focus === 'stalls' && this.#faults.draws('stalls') && (targets.dateReaders ?? []).length > 0)
      return { minMicros: stallsMicrosFor(longTimers) };
    if (focus === 'closing-outage' && this.#hasOutages(targets))
      return { minMicros: planFirstOutage(longTimers).until };
    if (focus !== 'lasting-outage' || !this.#hasOutages(targets)) return {};
    return { minMicros: planOutages(longTimers).at(-1)!.until, unreachedTimers: longTimers.unreached };
  }

  #hasOutages({ dependencies = [] }: ServiceTargets): boolean {
    return this.#faults.draws('refused-connections') && dependencies.length > 0;
  }
}
