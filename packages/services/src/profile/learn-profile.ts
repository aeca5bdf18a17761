/**
 * Learns the profile of services from one run without faults: the profiling run.
 *
 *     servers open their ports → setup → steps → final check → idle time → in a cluster of black boxes, one crash
 *
 * The test process starts as soon as no further port seems to open. If that guess is wrong, the servers run alone to
 * show their ports, and the profiling run starts again.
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

/** Plain JSON. With a test, the times of its calls count from the end of the setup, and end with the steps. */
export interface ServiceProfile extends ActivityProfile {
  /** Absent if the scenario has no test. */
  readonly pace?: Pace;
  /** Absent if the scenario has no test, because its runs then have a fixed length. */
  readonly longTimers?: LongTimers;
  /** Only a cluster of black boxes has it. It is then the only item of `timeouts` and `timers`. */
  readonly electionMicros?: Micros;
  readonly usual: UsualFields;
  /** See `LineKinds.rare`. */
  readonly rareLines: readonly string[];
  readonly traffic: Traffic;
}

/** How the test goes without faults. */
export interface Pace extends Pick<Workload, 'ports' | 'unreplayed'> {
  /** When the setup ends. */
  readonly readyMicros: Micros;
  /** The longest time that each step has taken to succeed. */
  readonly stepMicros: Readonly<Record<string, Micros>>;
}

/** If the scenario has a test, the plan has a workload without ports. The test process is the last node. */
export interface ServiceSetup extends ProfilingSetup {
  readonly localhost: Readonly<Record<number, string>>;
  readonly findsIdlePaths: boolean;
  readonly drawsFaults: boolean;
}

/** The longest time for the steps, beyond the planned end. */
const SPARE_MICROS: Micros = 20 * MINUTE;
/** The profiling run goes on for this long after the final check has started. */
const CHECK_MICROS: Micros = 4 * SECOND;

/** The scenario must have learned it. */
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
    const [seen, lateMicros] = [ports.current, run.nowMicros - ports.lastOpenedMicros];
    try {
      run.bootLate(testerOf(setup.cluster));
      if (!ports.stayAsTheyAre()) return {};
    } catch (error) {
      // The file of the test may connect while it loads. Other errors occur again.
      if (error instanceof ScenarioError) return {};
      throw error;
    }
    return { profile: conclude(finishTest(run, setup, seen, lateMicros)) };
  });
  return guessed.profile ?? runProfilingWith(setup, guessed.ports ?? findPortsAlone(setup));
}

/** A port that opens beside a running test may have been opened by it. The test must not wait for such a port. */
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
  /** The time of the steps in the profiling run. */
  readonly fromMicros: Micros;
  readonly untilMicros: Micros;
  /**
   * When the drawn steps start. Other runs lack the calls of a recording in its order, so faults do not target them.
   */
  readonly replayedMicros: Micros;
}

/** `lateMicros` is the time by which the test process has started later than in other runs. */
function finishTest(
  run: ProfilingRun,
  setup: ServiceSetup,
  ports: Workload['ports'],
  lateMicros: Micros,
): FinishedTest {
  const isChecking = (): boolean => progressOf(run.view)?.checkingSinceMicros !== undefined;
  const isReady = (): boolean => progressOf(run.view)?.readyMicros !== undefined;
  const { nodes, deadlines = [] } = setup.scenario.build(setup.plan);
  const { patienceMicros } = nodes.at(-1)!.options as TesterOptions;
  // As in other runs, a time that the scenario has set is never cut short.
  const assuredMicros = deadlines.some(({ patience }) => patience?.isBound === true) ? patienceMicros : 0;
  // If the test hangs, the run without faults gives the verdict.
  const waitFor = (isDone: () => boolean, fromMicros: Micros, untilMicros: Micros): void => {
    let maxWork = Infinity;
    run.runUntil(untilMicros, () => {
      const work = waitingWorkOf(run.events, run.extraWork);
      if (run.nowMicros >= fromMicros) maxWork = Math.min(maxWork, work + MAX_WAITING_WORK.inRealms);
      return isDone() || (work >= maxWork && run.nowMicros >= fromMicros + assuredMicros);
    });
  };
  if (!isReady()) waitFor(isReady, setup.untilMicros, setup.untilMicros + patienceMicros);
  if (!isReady()) refuseUnmetReady(run, setup.cluster);
  const plannedMicros = run.nowMicros + setup.untilMicros;
  if (isReady() && !isChecking()) waitFor(isChecking, plannedMicros, plannedMicros + SPARE_MICROS);
  const { readyMicros = lateMicros, checkingSinceMicros = run.nowMicros, stepMicros = {} } = progressOf(run.view) ?? {};
  run.runUntil(checkingSinceMicros + CHECK_MICROS);
  const { unreplayed, replayedMicros = readyMicros } = progressOf(run.view) ?? {};
  const pace = { ports, readyMicros: readyMicros - lateMicros, stepMicros, ...(unreplayed && { unreplayed }) };
  return { pace, fromMicros: readyMicros, replayedMicros, untilMicros: checkingSinceMicros };
}

function withElectionTimeout(profile: ServiceProfile, run: ProfilingRun, setup: ServiceSetup): ServiceProfile {
  const [members = []] = findBlackBoxClusters(profile.contacts, setup.cluster);
  const electionMicros = setup.drawsFaults ? measureElectionTimeout(run, members) : undefined;
  if (electionMicros === undefined) return profile;
  return { ...profile, electionMicros, timeouts: [electionMicros], timers: [electionMicros] };
}

/** Calls `direct` with a new run. `conclude` returns what that has shown. */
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
      // The run may go on for the traffic and the long timers, so they come last.
      const traffic = learnTraffic(run, setup.cluster, setup.findsIdlePaths);
      if (test === undefined) return withElectionTimeout({ ...activity, usual, traffic }, run, setup);
      const calls = activity.calls.map((call) => ({
        ...call,
        times: call.times.filter((time) => time < test.untilMicros).map((time) => time - test.replayedMicros),
      }));
      const longTimers = timers.conclude(run, test.fromMicros, findReplicated(traffic, setup.cluster).length > 0);
      return withElectionTimeout({ ...activity, calls, pace: test.pace, longTimers, usual, traffic }, run, setup);
    });
  } finally {
    run.dispose();
  }
}
