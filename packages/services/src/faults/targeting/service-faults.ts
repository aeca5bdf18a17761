/** Steers the drawn faults of a scenario towards the bugs of services. */
import {
  type TargetingOptions,
  type Cluster,
  type ExtendedScenario,
  type FaultPlan,
  type FaultSteering,
  type FaultTargets,
} from '@barksim/authoring/internal';
import {
  findFaultDefinition,
  hasFeature,
  type Fault,
  type FaultKind,
  type Plan,
  type RandomStream,
  type RandomStreams,
  type Trigger,
} from '@barksim/sim-core';
import { profileOf } from '../../profile/learn-profile.ts';
import type { FaultNeeds } from '../../workload/draw-workload.ts';
import { PROXY_ANSWERS } from '../effects/connection-proxy.ts';
import { PROCESS_FAULTS } from '../kinds/processes.ts';
import { drawBlackBoxTimeout, drawBlackBoxTriggers } from './black-box-triggers.ts';
import { drawFailoverRun, findMemberGroups } from './failover-runs.ts';
import { findFailoverTargets, findPeers, needsProfile, TargetFinder, type ServiceTargets } from './fault-targets.ts';
import { drawFocusedRun, focusAt, stallsMicrosFor } from './focused-runs.ts';
import { planFirstOutage, planOutages } from './lasting-outage.ts';
import { drawOutageChains, OUTAGE_KINDS } from './outage-chains.ts';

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

const ONLY_DATE_PPM = 330_000;
const ONE_GROUP_PPM = 500_000;

export class ServiceFaults implements FaultSteering {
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

  drawTriggers(random: RandomStream, targets: Targets): Trigger[] {
    if (targets.areBlackBoxes !== true) return [];
    return drawBlackBoxTriggers(random, targets, this.#faults, profileOf(this.#scenario));
  }

  isInSwarms(kind: FaultKind, targets: Targets): boolean {
    // A swarm's delays are far below an election timeout. Triggers scale theirs.
    if (kind === 'slow-link') return profileOf(this.#scenario).electionMicros === undefined;
    return !FOCUSED_KINDS.includes(kind) && !(targets.areBlackBoxes === true && KINDS_OF_CLIENTS.includes(kind));
  }

  drawFocusedRun(random: RandomStream, place: number, options: Targets & TargetingOptions): Fault[] {
    return drawFocusedRun(random, focusAt(place), {
      ...options,
      dependencies: options.dependencies ?? [],
      longTimers: profileOf(this.#scenario).longTimers,
      draws: (kind) => this.#faults.draws(kind),
      // A scenario that does not survive a correction of its clocks may not survive a gradual one either.
      slewsClocks: this.#faults.allowsInKit('clock-slew') && this.#faults.allowsInKit('clock-correction'),
      trustsMonotonicClocks: false,
    });
  }

  drawFailoverRun(
    random: RandomStream,
    place: number,
    options: Targets & TargetingOptions,
    drawOutages: ((turn: number) => Fault[]) | undefined,
  ): Fault[] {
    if (options.areBlackBoxes === true)
      return drawOutageChains(random, place, {
        ...options,
        members: random.pick(options.replicated!),
        kinds: OUTAGE_KINDS.filter((kind) => this.#faults.draws(kind)),
        timeoutMicros: drawBlackBoxTimeout(random, this.#faults, profileOf(this.#scenario)),
      });
    // Only a test waits for the end of a failover.
    const draws = (kind: FaultKind): boolean =>
      this.#faults.draws(kind) && (kind !== 'lost-member' || profileOf(this.#scenario).pace !== undefined);
    return drawFailoverRun(random, place, { ...options, memberGroups: options.memberGroups!, draws }, drawOutages);
  }

  drawSwarm(streams: RandomStreams, all: Targets, drawUsual: (targets: FaultTargets) => Fault[]): Fault[] {
    const targets = this.#drawVictims(streams, all);
    return this.#drawOnlyDate(streams, targets) ?? drawUsual(targets);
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
    const mix = this.#faults.mixOf(seed, targets);
    const profile = profileOf(this.#scenario);
    if (profile.electionMicros !== undefined) {
      const chainMicros = MIN_TIMEOUTS * Math.max(...this.#faults.timeoutsOf(profile));
      return { load: 'spread', minMicros: Math.max(this.#faults.failoverMicros, chainMicros) };
    }
    if (mix.sort === 'failovers' || mix.sort === 'triggers')
      return { load: 'spread', minMicros: this.#faults.failoverMicros };
    const focus = mix.sort === 'focus' ? focusAt(mix.place).focus : undefined;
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

  /**
   * A restart erases what the failure of another service has done to a process, such as a call that hangs. In some runs, the
   * default faults therefore stop only one group of processes.
   */
  #drawVictims(streams: RandomStreams, targets: Targets): Targets {
    const { groups, servers, deployed = [] } = targets;
    const candidates = Object.values(groups).filter(
      (ids) => ids.length > 0 && ids.every((id) => servers.includes(id) && hasFeature(targets, 'connections', id)),
    );
    if (!this.#faults.isDefault || candidates.length < 2) return targets;
    const random = streams.stream('faults/victims');
    if (!random.chance(ONE_GROUP_PPM)) return targets;
    const victims = random.pick(candidates);
    return { ...targets, servers: victims, deployed: deployed.filter(({ nodes }) => victims.includes(nodes[0]!)) };
  }

  /** A restart hides most bugs with dates, so some runs of programs with local times get no other fault than their date. */
  #drawOnlyDate(streams: RandomStreams, targets: Targets): Fault[] | undefined {
    if (targets.usesLocalTime !== true || !this.#faults.draws('start-date')) return undefined;
    const random = streams.stream('faults/only-date');
    if (!random.chance(ONLY_DATE_PPM)) return undefined;
    const cluster = { ...targets, trustsMonotonicClocks: false };
    return [...findFaultDefinition('start-date')!.draw({ random, cluster, at: 0, until: targets.endMicros })];
  }
}
