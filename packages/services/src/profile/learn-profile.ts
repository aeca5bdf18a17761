/**
 * Learns how the services normally behave from one run without faults, called the profiling run.
 *
 *     servers open their ports → setup → steps → final check → idle time → in a Linux cluster, a leader crash
 *
 * The test process starts as soon as the servers seem to have opened all their ports. If that guess turns out to be
 * wrong, the servers are run on their own to find their ports, and the profiling run is repeated.
 */
import {
  ProfilingRun,
  type ActivityProfile,
  type Cluster,
  type ExtendedScenario,
  type LongTimers,
  type ProfilingSetup,
} from '@barksim/authoring/internal';
import { MINUTE, ScenarioError, SECOND, type Micros, type Plan } from '@barksim/sim-core';
import { MAX_WAITING_WORK, waitingWorkOf } from '@barksim/sim-core/internal';
import type { ProfilingProbe } from '../watch/service-status.ts';
import { TEST_NODE, type Workload } from '../workload/planned-steps.ts';
import { progressOf, type TesterOptions } from '../workload/test-contract.ts';
import { findBlackBoxClusters, measureElectionTimeout } from './election-timeout.ts';
import { LineKinds } from './line-kinds.ts';
import { LongTimerWatch } from './long-timers.ts';
import { PortWatch } from './ports.ts';
import { refuseUnmetReady } from './unmet-ready.ts';
import { findReplicated, learnTraffic, type Traffic } from './traffic.ts';
import { UsualBehavior, type UsualFields } from './usual-behavior.ts';

/**
 * The result of a profiling run, as plain JSON. If the scenario has a test, call times are relative to the end of the
 * setup, and calls after the last step are left out.
 */
export interface ServiceProfile extends ActivityProfile {
  /** The workload's timing. Absent if the scenario has no `setup`, `workload` or `finalCheck`. */
  readonly pace?: Pace;
  /**
   * Timers that would fire after a typical run has ended. Absent if the scenario has no `setup`, `workload` or
   * `finalCheck`, because its runs then can't be extended to reach them.
   */
  readonly longTimers?: LongTimers;
  /**
   * The measured election timeout of a cluster of Linux programs. If set, it is also the only entry in `timeouts` and
   * in `timers`.
   */
  readonly electionMicros?: Micros;
  readonly usual: UsualFields;
  /** Patterns for the infrequent lines in the Linux programs' logs, such as `* election won: term=*`. */
  readonly rareLines: readonly string[];
  readonly traffic: Traffic;
}

/** The timing of the test in a run without faults. */
export interface Pace extends Pick<Workload, 'ports' | 'unreplayed'> {
  /** When the setup ends. */
  readonly readyMicros: Micros;
  /** The duration of each step's slowest successful call. */
  readonly stepMicros: Readonly<Record<string, Micros>>;
}

/** The input to a profiling run. The test process, if there is one, is the last node in the cluster. */
export interface ServiceSetup extends ProfilingSetup {
  readonly localhost: Readonly<Record<number, string>>;
  readonly findsIdlePaths: boolean;
  readonly drawsFaults: boolean;
}

/** How long the steps are allowed to run past their planned end. */
const SPARE_MICROS: Micros = 20 * MINUTE;
/** How long the profiling run continues after the final check starts. */
const CHECK_MICROS: Micros = 4 * SECOND;

/** Returns the results of the scenario's profiling run, which must already have finished. */
export function profileOf(scenario: ExtendedScenario): ServiceProfile {
  return scenario.profile() as ServiceProfile;
}

export function learnProfile(setup: ServiceSetup): ServiceProfile {
  const { plan, untilMicros } = setup;
  if (plan.workload === undefined)
    return runProfiling(setup, (run, conclude) => {
      run.boot();
      run.runUntil(untilMicros);
      return conclude();
    });
  const guessed = runProfiling(setup, (run, conclude) => {
    const ports = new PortWatch(run, setup);
    run.boot(testerOf(setup.cluster));
    if (!ports.waitUntilSettled()) return { ports: ports.waitUntilKnown() };
    const seen = ports.current;
    const lateMicros = run.nowMicros - ports.lastOpenedMicros;
    try {
      run.bootLate(testerOf(setup.cluster));
      if (!ports.stayAsTheyAre()) return {};
    } catch (error) {
      // The test file may have connected too early while loading. Any other error will recur in the second attempt.
      if (error instanceof ScenarioError) return {};
      throw error;
    }
    return { profile: conclude(finishTest(run, setup, seen, lateMicros)) };
  });
  return guessed.profile ?? runProfilingWith(setup, guessed.ports ?? findPortsAlone(setup));
}

/**
 * Finds the ports that the servers open on their own, without the test process. The test waits for these ports before
 * it starts, so they must not include any that only open in response to its requests.
 */
function findPortsAlone(setup: ServiceSetup): Workload['ports'] {
  return runProfiling(setup, (run) => {
    run.boot(testerOf(setup.cluster));
    return new PortWatch(run, setup).waitUntilKnown();
  });
}

function runProfilingWith(setup: ServiceSetup, ports: Workload['ports']): ServiceProfile {
  const plan: Plan = { ...setup.plan, workload: { ...setup.plan.workload!, ports } };
  return runProfiling({ ...setup, plan }, (run, conclude) => {
    run.boot();
    return conclude(finishTest(run, setup, ports, 0));
  });
}

function testerOf({ roster }: Cluster): number {
  return roster.names.length - 1;
}

interface FinishedTest {
  readonly pace: Pace;
  /** The end of the first boot: when the setup started, or when it ended if it can survive faults. */
  readonly bootedMicros: Micros;
  /** When the steps started and ended in the profiling run. */
  readonly fromMicros: Micros;
  readonly untilMicros: Micros;
  /** When the profiling run finished replaying the recorded requests in order, and began its random steps. */
  readonly replayedMicros: Micros;
}

/**
 * Runs the test up to its final check. `lateMicros` is how long the test process was held back in case more ports
 * opened. Normal runs don't have that delay, so it is subtracted from the setup time.
 */
function finishTest(
  run: ProfilingRun,
  setup: ServiceSetup,
  ports: Workload['ports'],
  lateMicros: Micros,
): FinishedTest {
  const isChecking = (): boolean => progressOf(run.view)?.checkingSinceMicros !== undefined;
  const isReady = (): boolean => progressOf(run.view)?.readyMicros !== undefined;
  const { nodes, deadlines = [] } = setup.scenario.build(setup.plan);
  const { recoveryLimitMicros } = nodes.at(-1)!.options as TesterOptions;
  // As in other runs, a time limit that the scenario sets explicitly is never cut short.
  const assuredMicros = deadlines.some(({ gracePeriod }) => gracePeriod?.isExplicit === true) ? recoveryLimitMicros : 0;
  // If the test hangs, just stop waiting. The run without faults will report it.
  const waitFor = (isDone: () => boolean, fromMicros: Micros, untilMicros: Micros): void => {
    let maxWork = Infinity;
    run.runUntil(untilMicros, () => {
      const work = waitingWorkOf(run.events, run.extraWork);
      if (run.nowMicros >= fromMicros) maxWork = Math.min(maxWork, work + MAX_WAITING_WORK.inRealms);
      return isDone() || (work >= maxWork && run.nowMicros >= fromMicros + assuredMicros);
    });
  };
  if (!isReady()) waitFor(isReady, setup.untilMicros, setup.untilMicros + recoveryLimitMicros);
  if (!isReady()) refuseUnmetReady(run, setup.cluster);
  const plannedMicros = run.nowMicros + setup.untilMicros;
  if (isReady() && !isChecking()) waitFor(isChecking, plannedMicros, plannedMicros + SPARE_MICROS);
  const { readyMicros = lateMicros, checkingSinceMicros = run.nowMicros, stepMicros = {} } = progressOf(run.view) ?? {};
  run.runUntil(checkingSinceMicros + CHECK_MICROS);
  const { unreplayed, replayedMicros = readyMicros, setupSinceMicros = readyMicros } = progressOf(run.view) ?? {};
  const pace = { ports, readyMicros: readyMicros - lateMicros, stepMicros, ...(unreplayed && { unreplayed }) };
  return {
    pace,
    bootedMicros: setupSinceMicros,
    fromMicros: readyMicros,
    replayedMicros,
    untilMicros: checkingSinceMicros,
  };
}

function withElectionTimeout(profile: ServiceProfile, run: ProfilingRun, setup: ServiceSetup): ServiceProfile {
  const [members = []] = findBlackBoxClusters(profile.contacts, setup.cluster);
  const electionMicros = setup.drawsFaults ? measureElectionTimeout(run, members) : undefined;
  if (electionMicros === undefined) return profile;
  return { ...profile, electionMicros, timeouts: [electionMicros], timers: [electionMicros] };
}

/** Starts a profiling run and lets `direct` drive it. `conclude` builds the profile from the run so far. */
function runProfiling<Result>(
  setup: ServiceSetup,
  direct: (run: ProfilingRun, conclude: (test?: FinishedTest) => ServiceProfile) => Result,
): Result {
  const behavior = new UsualBehavior();
  const lines = new LineKinds(setup.cluster);
  const timers = new LongTimerWatch();
  const isOwn = (group: string): boolean => group !== TEST_NODE && !setup.cluster.readyMadeGroups.includes(group);
  const run: ProfilingRun = new ProfilingRun(setup, (group): Partial<ProfilingProbe> => ({
    ...behavior.watchNode(group),
    ...lines.watchNode(group),
    ...(isOwn(group) && { watchOwnTimer: (site, timer) => timers.add(site, timer, run.nowMicros) }),
  }));
  try {
    return direct(run, (test) => {
      const activity = { ...run.profile(), rareLines: lines.rare };
      const usual = { ...behavior.toPlan(run), ...lines.toPlan() };
      // Measuring traffic and long timers can advance the run, so do that last.
      const traffic = learnTraffic(run, setup.cluster, setup.findsIdlePaths);
      if (test === undefined) return withElectionTimeout({ ...activity, usual, traffic }, run, setup);
      const calls = activity.calls.map((call) => ({
        ...call,
        times: call.times.filter((time) => time < test.untilMicros).map((time) => time - test.replayedMicros),
      }));
      const bootEndMicros = test.bootedMicros - test.replayedMicros;
      const longTimers = timers.conclude(run, test.fromMicros, findReplicated(traffic, setup.cluster).length > 0);
      return withElectionTimeout(
        { ...activity, calls, bootEndMicros, pace: test.pace, longTimers, usual, traffic },
        run,
        setup,
      );
    });
  } finally {
    run.dispose();
  }
}
