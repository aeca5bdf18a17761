/**
 * Learns how the services normally behave from one run without faults, called the profiling run.
 *
 *     servers open their ports → setup → steps → final check → idle time → in a Linux cluster, a leader crash
 *
 * The run is reported as the `no-faults` seed before the idle time begins. Its test process waits for the servers'
 * ports, so if the scenario doesn't name them, the servers first start on their own.
 */
import {
  ProfilingRun,
  type ActivityProfile,
  type Cluster,
  type ExtendedScenario,
  type LongTimers,
  type Profiled,
} from '@barksim/authoring/internal';
import { SECOND, type Micros, type RunReport } from '@barksim/sim-core';
import type { ProfilingProbe } from '../watch/service-status.ts';
import { TEST_NODE, type Workload } from '../workload/planned-steps.ts';
import { progressOf } from '../workload/test-contract.ts';
import { findBlackBoxClusters, IdleSample, measureElectionTimeout } from './election-timeout.ts';
import { LineKinds } from './line-kinds.ts';
import { LongTimerWatch, workSoFar } from './long-timers.ts';
import { expectPorts, findPorts, finishIfPortsHold, type PortSetup } from './ports.ts';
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
export interface ServiceSetup extends PortSetup {
  readonly findsIdlePaths: boolean;
  readonly drawsFaults: boolean;
}

/** How long the profiling run continues after the final check starts. */
const CHECK_MICROS: Micros = 4 * SECOND;
/** The same for Linux programs, which are slower to simulate, and whose timers we can't see anyway. */
const BLACK_BOX_CHECK_MICROS: Micros = 2 * SECOND;

/** Returns the results of the scenario's profiling run, which must already have finished. */
export function profileOf(scenario: ExtendedScenario): ServiceProfile {
  return scenario.profile() as ServiceProfile;
}

export function learnProfile(setup: ServiceSetup): Profiled<ServiceProfile> {
  const expected = setup.plan.workload && expectPorts(setup.cluster);
  const guessed = expected && runProfiling(setup, expected, (run) => finishIfPortsHold(run, setup));
  return guessed ?? runProfiling(setup, setup.plan.workload ? findPorts(setup) : {}, (run) => run.finish())!;
}

/** Does the profiling run with a test that waits for these ports. Returns undefined if `finish` does. */
function runProfiling(
  setup: ServiceSetup,
  ports: Workload['ports'],
  finish: (run: ProfilingRun) => RunReport | undefined,
): Profiled<ServiceProfile> | undefined {
  const { cluster, findsIdlePaths } = setup;
  const workload = setup.plan.workload && { ...setup.plan.workload, ports };
  const behavior = new UsualBehavior();
  const lines = new LineKinds(cluster);
  const timers = new LongTimerWatch();
  const isOwn = (group: string): boolean => group !== TEST_NODE && !cluster.readyMadeGroups.includes(group);
  const plan = { ...setup.plan, ...(workload && { workload }) };
  const run: ProfilingRun = new ProfilingRun({ ...setup, plan }, (group): Partial<ProfilingProbe> => ({
    ...behavior.watchNode(group),
    ...lines.watchNode(group),
    ...(isOwn(group) && { watchOwnTimer: (site, timer) => timers.add(site, timer, run.nowMicros) }),
  }));
  try {
    run.boot();
    const report = finish(run);
    if (report === undefined) return undefined;
    const { profilingRun } = run.profile();
    // Linux programs are slow to simulate, so their idle time is only spent once.
    const idleStart = cluster.hasOnlyBlackBoxes ? workSoFar(run) : undefined;
    const idle = new IdleSample();
    const test = workload && readTiming(run, report, cluster, ports);
    const checkMicros = cluster.hasOnlyBlackBoxes ? BLACK_BOX_CHECK_MICROS : CHECK_MICROS;
    if (test !== undefined) idle.extend(run, test.untilMicros + checkMicros);
    const activity = { ...run.profile(), profilingRun, rareLines: lines.rare };
    const usual = { ...behavior.toPlan(run), ...lines.toPlan() };
    // Measuring traffic and long timers can advance the run, so do that last.
    const traffic = learnTraffic(run, cluster, findsIdlePaths);
    const timing = test && {
      calls: activity.calls.map((call) => ({
        ...call,
        times: call.times.filter((time) => time < test.untilMicros).map((time) => time - test.replayedMicros),
      })),
      bootEndMicros: test.bootedMicros - test.replayedMicros,
      pace: test.pace,
      longTimers: timers.conclude(run, test.pace.readyMicros, findReplicated(traffic, cluster).length > 0, idleStart),
    };
    return { profile: withElectionTimeout({ ...activity, ...timing, usual, traffic }, run, setup, idle), report };
  } finally {
    run.dispose();
  }
}

interface FinishedTest {
  readonly pace: Pace;
  /** The end of the first boot: when the setup started, or when it ended if it can survive faults. */
  readonly bootedMicros: Micros;
  /** When the steps ended. */
  readonly untilMicros: Micros;
  /** When the profiling run finished replaying the recorded requests in order, and began its random steps. */
  readonly replayedMicros: Micros;
}

/** Throws if the test never got past its setup. */
function readTiming(run: ProfilingRun, report: RunReport, cluster: Cluster, ports: Workload['ports']): FinishedTest {
  const progress = progressOf(run.view);
  if (progress?.readyMicros === undefined) refuseUnmetReady(run, cluster, report);
  const { readyMicros = 0, checkingSinceMicros = run.nowMicros, stepMicros = {} } = progress ?? {};
  const { unreplayed, replayedMicros = readyMicros, setupSinceMicros = readyMicros } = progress ?? {};
  const pace = { ports, readyMicros, stepMicros, ...(unreplayed && { unreplayed }) };
  return { pace, bootedMicros: setupSinceMicros, replayedMicros, untilMicros: checkingSinceMicros };
}

function withElectionTimeout(
  profile: ServiceProfile,
  run: ProfilingRun,
  setup: ServiceSetup,
  idle: IdleSample,
): ServiceProfile {
  const [members = []] = findBlackBoxClusters(profile.contacts, setup.cluster);
  const electionMicros = setup.drawsFaults ? measureElectionTimeout(run, members, idle) : undefined;
  if (electionMicros === undefined) return profile;
  return { ...profile, electionMicros, timeouts: [electionMicros], timers: [electionMicros] };
}
