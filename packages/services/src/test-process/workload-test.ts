/**
 * Implements the `setup`, `workload` and `finalCheck` options, which add the test process to the cluster and determine
 * a run's timeline:
 *
 *     first boot, maybe with a fault → servers listen → setup → steps and faults → final check, with retries
 */
import type { Cluster, RuleFacts, Driver } from '@barksim/authoring/internal';
import { lastFaultEndMicros, type PlacedProgram } from '@barksim/authoring/protocols';
import {
  aboutThrow,
  checkName,
  findAcceptEntry,
  findFaultDefinition,
  MILLISECOND,
  MINUTE,
  precedesBoot,
  SECOND,
  stopsCaller,
  targetsOf,
  titleOfFinding,
  type Deadline,
  type Fault,
  type Micros,
  type GracePeriod,
  type Plan,
  type Profile,
  type RandomStreams,
  type Rule,
  type Simplification,
  type WorldSpec,
  type WorldView,
} from '@barksim/sim-core';
import { moveFaults } from '@barksim/sim-core/internal';
import { planBursts } from '../cluster-clients/bursts.ts';
import { findStore } from '../cluster-clients/http-key-value.ts';
import { drawValueBytes } from '../cluster-clients/value-padding.ts';
import { SERVICE_FAULTS } from '../faults/kinds/all.ts';
import { profileOf } from '../profile/learn-profile.ts';
import { afterRecordings, namesToDraw } from '../recorded-requests/plan-steps.ts';
import { recordedStepsIn } from '../recorded-requests/recorded-requests.ts';
import { findRetryLoop } from '../rules/end-rules.ts';
import { withoutLostMember } from '../rules/failing-over.ts';
import { canRecover, routesToRecover } from '../rules/lasting-errors.ts';
import { STEPS_END } from '../rules/rule-names.ts';
import { stubsOf } from '../serial-runs/trial-schedule.ts';
import { RULE_OF_MODE } from '../serial-runs/judge.ts';
import type { ScriptedTesterOptions, ScriptOptions } from '../serial-runs/script-player.ts';
import type { Script } from '../serial-runs/script.ts';
import { drawSteps, type FaultNeeds, type WorkloadShape } from '../workload/draw-workload.ts';
import { STEPS } from '../workload/fewer-steps.ts';
import { TEST_NODE, type Workload } from '../workload/planned-steps.ts';
import { progressOf, WORKLOAD_ENDS, type TesterOptions, type TestProgress } from '../workload/test-contract.ts';
import { readyOf, type Ready, type ServiceScenario } from '../workload/test-options.ts';

/** The idle periods in a workload. */
interface Waits {
  /** How long faults continue after the last step, since the system may still be processing it. */
  readonly tailMicros: Micros;
  /** The longest pause between steps in a run without random faults. Defaults to the same as in other runs. */
  readonly calmPauseMicros?: Micros;
}

const USUAL_WAITS: Waits = { tailMicros: 2 * SECOND };
/** Shorter idle periods for clusters of Linux programs, whose heartbeats make idle time expensive to simulate. */
const CLUSTER_WAITS: Waits = { tailMicros: 200 * MILLISECOND, calmPauseMicros: 100 * MILLISECOND };
/** How long faults are injected if the scenario has no workload, so that all activity comes from the nodes. */
const WITHOUT_STEPS_MICROS: Micros = 6 * SECOND;
/** The minimum time that a run continues after the faults, because a node can still fail while catching up. */
const QUIET_MICROS: Micros = 4 * SECOND;
/** How long the final check gets for its first attempt. It's short so that retries don't clutter a failure report. */
const FIRST_TRY_MICROS: Micros = 200 * MILLISECOND;
const MIN_STEP_LIMIT_MICROS: Micros = 10 * SECOND;
/** How long a program that has exited usually stays down. */
const RESTART_MICROS: Micros = SECOND;
/** Durations measured in the profiling run are multiplied by this, because other seeds can be slower. */
const MARGIN = 2;

/** The ports that the workload waits for and how long its steps take, as measured in an initial fault-free run. */
interface Timing
  extends
    Pick<Workload, 'ports' | 'stepLimitMicros' | 'unreplayed'>,
    Pick<WorkloadShape, 'startMicros' | 'stepMicros'> {}

const UNKNOWN_TIMING: Timing = { ports: {}, stepLimitMicros: MINUTE, startMicros: 0, stepMicros: {} };
const NO_WORKLOAD: Workload = { ports: {}, stepLimitMicros: MINUTE, steps: [] };

type OpenStep = TestProgress['openSteps'][number];

/** Returns how long and how busy a run's workload must be for its faults to have an effect. */
type FindNeeds = (plan: Plan, streams: RandomStreams) => FaultNeeds;

/** The built-in rules that apply to the test process. The rest only apply to the system under test. */
const RULES_OF_TESTER: readonly Rule[] = ['process/no-crash', 'process/no-busy-loop', 'process/assertions'];

export class WorkloadTest implements Driver {
  readonly group = TEST_NODE;
  readonly program: PlacedProgram;
  readonly simplifications: readonly Simplification[];
  readonly #scenario: ServiceScenario;
  readonly #hasFinalCheck: boolean;
  readonly #maxValueBytes: number;
  readonly #shape: Omit<WorkloadShape, keyof Timing>;
  readonly #needsOf: FindNeeds;

  /** `program` is the test process. The scenario must have a `setup`, `workload` or `finalCheck`. */
  constructor(scenario: ServiceScenario, program: PlacedProgram, needsOf: FindNeeds) {
    const { functions, maxClients, maxSteps, maxPauseMicros } = scenario.test!;
    this.program = program;
    this.#scenario = scenario;
    this.#hasFinalCheck = functions.finalCheck !== undefined;
    this.#shape = { names: Object.keys(functions.workload ?? {}), maxClients, maxSteps, maxPauseMicros };
    this.#needsOf = needsOf;
    this.#maxValueBytes = findStore(functions)?.maxValueBytes ?? 0;
    this.simplifications = [withoutStartDelay, ...(this.#maxValueBytes > 0 ? [withShortValues] : [])];
  }

  get startMicros(): Micros {
    return this.#timing.startMicros;
  }

  get #timing(): Timing {
    const { ports, readyMicros, stepMicros, unreplayed } = profileOf(this.#scenario).pace!;
    return {
      ports,
      ...(unreplayed && { unreplayed }),
      startMicros: MARGIN * readyMicros + 100 * MILLISECOND,
      stepMicros,
      stepLimitMicros: Math.max(MIN_STEP_LIMIT_MICROS, MARGIN * Math.max(0, ...Object.values(stepMicros))),
    };
  }

  addWork(plan: Plan, streams: RandomStreams, hasFaults: boolean): Plan {
    return this.#withSteps(plan, this.#timing, streams, hasFaults ? this.#needsOf(plan, streams) : undefined);
  }

  addWorkForFaults(plan: Plan): Plan {
    if (findStore(this.#scenario.test!.functions) === undefined) return plan;
    const bursts = planBursts(plan.faults, this.startMicros, plan.faultsEndMicros!);
    return { ...plan, workload: { ...plan.workload!, bursts } };
  }

  delayForBoot(plan: Plan): Plan {
    const fault = plan.faults.find(precedesBoot);
    if (fault === undefined) return plan;
    const startDelayMicros = (fault.until ?? 0) + RESTART_MICROS;
    const moved = movePlan(plan, startDelayMicros);
    return { ...moved, workload: { ...moved.workload!, startDelayMicros } };
  }

  addProfilingWork(idle: Plan, streams: RandomStreams, profile: Profile | undefined): Plan {
    const ports = profile === undefined ? {} : this.#timing.ports;
    // The first seed waits for this run. With values of twice the average size, half as many steps fill the logs.
    const hasFullValues = this.#maxValueBytes > 0;
    const maxSteps = Math.ceil(this.#shape.maxSteps / (hasFullValues ? 2 : 1));
    const plan = this.#withSteps(idle, { ...UNKNOWN_TIMING, ports, maxSteps }, streams);
    return { ...plan, workload: { ...plan.workload!, isSelfPaced: true, ...(hasFullValues && { hasFullValues }) } };
  }

  #withSteps(plan: Plan, timing: Timing & Partial<WorkloadShape>, streams: RandomStreams, needs?: FaultNeeds): Plan {
    const { ports, stepLimitMicros, startMicros, stepMicros } = timing;
    const { tailMicros, calmPauseMicros } = this.#waitsOf(plan);
    const maxPauseMicros = this.#shape.maxPauseMicros ?? (needs === undefined ? calmPauseMicros : undefined);
    const work = this.#drawWork({ ...this.#shape, ...timing, maxPauseMicros }, streams, needs);
    const { unreachedTimers = [] } = needs ?? {};
    // Without random faults, use the largest values, so that the profile has rare file operations such as compactions.
    const valueBytes =
      needs === undefined ? this.#maxValueBytes : drawValueBytes(streams.stream('plan/values'), this.#maxValueBytes);
    const faults = startingFrom(startMicros, plan.faults);
    const last = work.steps.at(-1);
    const endMicros =
      last === undefined
        ? startMicros + WITHOUT_STEPS_MICROS
        : last.atMicros + (stepMicros[last.name] ?? 0) + tailMicros;
    return {
      ...plan,
      faults,
      workload: {
        ports,
        stepLimitMicros,
        ...work,
        ...(valueBytes > 0 && { valueBytes }),
        ...(unreachedTimers.length > 0 && { unreachedTimers }),
      },
      faultsEndMicros: Math.max(endMicros, startMicros + (needs?.minMicros ?? 0), lastFaultEndMicros(faults, Infinity)),
    };
  }

  #drawWork(
    shape: WorkloadShape & Timing,
    streams: RandomStreams,
    needs?: FaultNeeds,
  ): Omit<Workload, 'ports' | 'stepLimitMicros'> {
    const recorded = recordedStepsIn(this.#scenario.test!.functions.workload);
    const { unreplayed = {}, startMicros } = shape;
    const names = namesToDraw(shape.names, recorded, unreplayed);
    const steps = drawSteps(streams.stream('plan/workload'), { ...shape, names }, needs);
    if (recorded.size === 0) return { steps };
    if (needs === undefined) return { steps: afterRecordings(recorded, steps, startMicros) };
    return { steps, unreplayed, ...(shape.maxClients > 1 && { overlapsRequests: true }) };
  }

  plannedEndOf(plan: Plan): Micros {
    return workEndOf(plan) + QUIET_MICROS;
  }

  /**
   * Chooses the workload's idle periods. The shorter `CLUSTER_WAITS` are only used if there is a final check, because
   * that keeps the run going until the cluster recovers.
   */
  #waitsOf(plan: Plan): Waits {
    const cluster = this.#scenario.clusterFor(plan);
    const isCluster = cluster.hasOnlyBlackBoxes && cluster.serversByGroup(undefined).flat().length > 1;
    return isCluster && this.#hasFinalCheck && this.#scenario.faults.isDrawn ? CLUSTER_WAITS : USUAL_WAITS;
  }

  isExempt(rule: Rule, group: string | undefined): boolean {
    return group === TEST_NODE && !RULES_OF_TESTER.includes(rule);
  }

  addTo(spec: WorldSpec, cluster: Cluster, run: RuleFacts): WorldSpec {
    const { plan } = run;
    const gracePeriod = run.gracePeriod!;
    const { settings, faultsEndMicros = 0 } = plan;
    const { ports, ...workload } = plan.workload ?? NO_WORKLOAD;
    this.#bindSteps(plan);
    const { names, groups } = cluster.roster;
    const starts = Object.entries(groups).flatMap(([group, ids]) => {
      const ready = readyOf(cluster, group);
      return ids.flatMap((id) => {
        const learned = new Set([...(ports[group] ?? []), ...(ports[names[id]!] ?? [])]);
        const conditions = ready === undefined ? [...learned].map((port) => ({ port })) : [ready];
        return conditions.map(({ port, path }: Ready) => ({ server: `${names[id]}:${port}`, path }));
      });
    });
    const options: ScriptedTesterOptions = {
      ...workload,
      settings,
      servers: starts.map(({ server }) => server),
      healthChecks: starts.flatMap(({ server, path }) => (path === undefined ? [] : `http://${server}${path}`)),
      mustSucceed: this.#shape.names.filter((name) => run.isOn('steps/succeed', name)),
      mustWrite: this.#shape.names.filter((name) => run.isOn('writes/succeed', name)),
      expectsFreshReads: run.isOn('reads/fresh'),
      watchesSteps: plan.drawsNoFaults === true && plan.script === undefined,
      watchesAwaits: plan.drawsNoFaults === true,
      faultsEndMicros,
      canRecover: canRecover(run),
      recoveryLimitMicros: gracePeriod.limitMicros,
      repeatsFailedSteps: routesToRecover(run) !== undefined,
      ...(plan.script && { script: this.#completeScript(plan.script, cluster, run) }),
    };
    const sinceMicros: GracePeriod['sinceMicros'] = (view) => {
      const { readyMicros, checkingSinceMicros } = progressOf(view) ?? {};
      return readyMicros === undefined ? faultsEndMicros : checkingSinceMicros;
    };
    const usual = [...this.#deadlinesOf(plan, options, gracePeriod), ...(spec.deadlines ?? [])];
    const deadlines = plan.faults.some(({ kind }) => kind === 'lost-member') ? usual.map(withoutLostMember) : usual;
    const budget = workload.isWiped === true ? undefined : spec.budget;
    return {
      ...spec,
      nodes: spec.nodes.map((node) => (node.name === TEST_NODE ? { ...node, options } : node)),
      // Otherwise, most events would only carry a piece of a value.
      hasSegmentOffload: workload.hasFullValues === true,
      budget: {
        limits: [],
        ...budget,
        allows: (view, fault: Fault) =>
          sparesTester(view, fault, workload.startDelayMicros) && budget?.allows?.(view, fault) !== false,
      },
      deadlines: deadlines.map((each) =>
        each.gracePeriod === undefined ? each : { ...each, gracePeriod: { ...each.gracePeriod, sinceMicros } },
      ),
    };
  }

  /** Rejects unknown steps. If a failure file's step was renamed, skipping it would make the bug look fixed. */
  #bindSteps({ workload, script }: Plan): void {
    const { examples = [], reads = [] } = script?.sending ?? {};
    const sent = [...examples, ...reads].map(({ step }) => step);
    const remedy = '; if you renamed the step, rename it in the file too, and if you removed it, delete its entries';
    for (const { name } of [...(workload?.steps ?? []), ...(script?.prefix ?? []), ...sent])
      checkName(name, this.#shape.names, `step '${name}' in the plan`, remedy);
  }

  #completeScript(script: Script, cluster: Cluster, run: RuleFacts): ScriptOptions {
    const { test, options } = this.#scenario;
    const rules = Object.values(RULE_OF_MODE).filter((rule) => test!.serialRuns && run.isOn(rule));
    return { ...script, accept: options.rules?.accept ?? {}, stubs: stubsOf(cluster), rules };
  }

  #deadlinesOf(plan: Plan, { servers }: TesterOptions, gracePeriod: GracePeriod): Deadline[] {
    const timing = { atMicros: workEndOf(plan) + FIRST_TRY_MICROS, gracePeriod };
    // A test that hangs without faults would check nothing, so no scenario can accept that.
    const hangs = (findSubject: (progress: TestProgress) => string | undefined): Required<Deadline>['asFinding'] => ({
      rule: STEPS_END,
      describe(view) {
        const progress = progressOf(view);
        const subject = progress?.checkingSinceMicros === undefined ? undefined : findSubject(progress);
        if (subject === undefined) return undefined;
        const expected = 'each step and the final check return or throw';
        return { subject, expected, ...(plan.faults.length === 0 && { endsRun: 'immediately' }) };
      },
    });
    const subjectOf = ({ name }: OpenStep): string => `the step ${name} never ends`;
    const { rules = {} } = this.#scenario.options;
    const isAccepted = (step: OpenStep): boolean =>
      findAcceptEntry(rules, titleOfFinding({ rule: STEPS_END, subject: subjectOf(step) })) !== undefined;
    // A hang that the scenario accepts must not hide another hang.
    const findHanging = ({ openSteps }: TestProgress): OpenStep | undefined =>
      openSteps.find((step) => !isAccepted(step)) ?? openSteps[0];
    const workloadEnds: Deadline = {
      ...timing,
      asFinding: hangs((progress) => {
        const step = findHanging(progress);
        return step && subjectOf(step);
      }),
      // Never give up early on a pending step, because a `fetch` timeout might still end it.
      gracePeriod: { ...gracePeriod, isExhausted: () => false },
      property: WORKLOAD_ENDS,
      expected: 'the test starts, and each of its steps returns or throws',
      check(view) {
        const progress = progressOf(view);
        if (progress === undefined)
          return servers.length === 0
            ? 'the test has not started: its file never finishes loading'
            : `the test is waiting for ${servers.join(', ')} to accept connections. ` +
                'Does the node start, and is `ready` set to its port?';
        if (progress.checkingSinceMicros === undefined) return progress.problem!;
        const step = findHanging(progress);
        if (step === undefined) return undefined;
        const advice = findRetryLoop(view) ?? 'If its client has no timeout, give it one';
        return `the step '${step.name}' (${step.id}) never finishes. ${advice}`;
      },
    };
    const finalCheckPasses: Deadline = {
      ...timing,
      asFinding: hangs(({ isCheckHanging }) => (isCheckHanging === true ? 'the final check never ends' : undefined)),
      property: 'finalCheck',
      expected: 'the final check passes once faults and workload are over',
      applies: (view) => progressOf(view)?.readyMicros !== undefined,
      check: (view) => progressOf(view)!.problem ?? undefined,
      findAbout: (view) => aboutThrow(progressOf(view)!.problemPlace),
    };
    return this.#hasFinalCheck && plan.script === undefined ? [finalCheckPasses, workloadEnds] : [workloadEnds];
  }
}

function withShortValues(plan: Plan): Plan | undefined {
  if (plan.workload?.valueBytes === undefined) return undefined;
  const { valueBytes: _limit, hasFullValues: _isFull, ...workload } = plan.workload;
  return { ...plan, workload };
}

/** Undoes `delayForBoot`, once no fault needs the delay. */
function withoutStartDelay(plan: Plan): Plan | undefined {
  const { startDelayMicros, ...workload } = plan.workload ?? NO_WORKLOAD;
  if (startDelayMicros === undefined || findFirstMicros(plan) < startDelayMicros) return undefined;
  return movePlan({ ...plan, workload }, -startDelayMicros);
}

function findFirstMicros(plan: Plan): Micros {
  return Math.min(...plan.faults.map(({ at }) => at), ...STEPS.itemsOf(plan).map(({ atMicros }) => atMicros));
}

/** Shifts the plan's steps and faults in time. */
function movePlan(plan: Plan, byMicros: Micros): Plan {
  const { faults, triggers, rounds, faultsEndMicros = 0 } = plan;
  const moved = (micros: Micros = 0): Micros => Math.max(0, micros + byMicros);
  const items = STEPS.itemsOf(plan).map((item) => ({ ...item, atMicros: moved(item.atMicros) }));
  return {
    ...plan,
    ...STEPS.replaceItems(plan, items),
    faults: moveAfterBoot(faults, byMicros),
    ...(triggers && { triggers: triggers.map((trigger) => ({ ...trigger, fromMicros: moved(trigger.fromMicros) })) }),
    ...(rounds && {
      rounds: { ...rounds, fromMicros: moved(rounds.fromMicros), untilMicros: moved(rounds.untilMicros) },
    }),
    faultsEndMicros: moved(faultsEndMicros),
  };
}

/** Returns the end of the faults or the start of the last step, whichever is later. */
function workEndOf({ faultsEndMicros = 0, workload = NO_WORKLOAD }: Plan): Micros {
  return Math.max(faultsEndMicros, workload.steps.at(-1)?.atMicros ?? 0);
}

/** Shifts all faults by the same amount so that none starts before `startMicros`. */
function startingFrom(startMicros: Micros, faults: readonly Fault[]): Fault[] {
  return moveAfterBoot(
    faults,
    Math.max(0, ...faults.map((fault) => (precedesBoot(fault) ? 0 : startMicros - fault.at))),
  );
}

/** Shifts faults in time, except for one at a node's first boot. */
function moveAfterBoot(faults: readonly Fault[], byMicros: Micros): Fault[] {
  return faults.flatMap((fault) => (precedesBoot(fault) ? fault : moveFaults([fault], (time) => time + byMicros)));
}

/**
 * Whether a fault is allowed. Only one at the first boot may start before the setup has ended, and none may ever stop
 * or slow the test process.
 */
function sparesTester(view: WorldView, fault: Fault, startDelayMicros = 0): boolean {
  if (precedesBoot(fault)) return true;
  const isOverBeforeStart = fault.kind === 'call-fault' && (fault.until ?? Infinity) <= startDelayMicros;
  if (!isOverBeforeStart && progressOf(view)?.readyMicros === undefined) return false;
  if (!targetsOf(fault).includes(view.nodeCount - 1)) return true;
  return fault.kind === 'call-fault'
    ? !stopsCaller(fault.action)
    : findFaultDefinition(fault.kind, { extension: { faultKinds: SERVICE_FAULTS } })?.family !== 'processes';
}
