/**
 * The options `setup`, `workload` and `finalCheck`. They add the test process to the cluster, and decide the times of a
 * run:
 *
 *     servers listen → setup → steps and faults → final check, again until it passes → end
 */
import {
  checkOptionNames,
  ContractError,
  findFaultDefinition,
  listCallers,
  MILLISECOND,
  MINUTE,
  SECOND,
  SeededStreams,
  stopsCaller,
  targetsOf,
  TEST_NODE,
  type Deadline,
  type Fault,
  type Micros,
  type Patience,
  type Plan,
  type RandomStreams,
  type Rule,
  type Scenario,
  type Workload,
  type WorldSpec,
  type WorldView,
} from '@barksim/sim-core';
import type { CheckList } from '../checks/check.ts';
import { toMicros } from '../duration.ts';
import type { Cluster, Groups, Ready } from '../groups.ts';
import type { RunFacts } from '../checks/property.ts';
import type { ScenarioOptions } from '../scenario-options.ts';
import { lastFaultEndMicros } from '../simplifications.ts';
import { drawSteps, type FaultNeeds, type WorkloadShape } from './draw-workload.ts';
import { learnPorts, learnProgress, progressOf } from './learn-pace.ts';
import type { TestDefinition, TesterOptions, TestOptions } from './test-contract.ts';

type Options = ScenarioOptions<Groups, any>;

/** Faults go on for this long after the last step, while the system still works on it. */
const TAIL_MICROS: Micros = 2 * SECOND;
/** The length of the faults if there are no steps. The nodes then have work of their own. */
const WITHOUT_STEPS_MICROS: Micros = 6 * SECOND;
/** The checks at the end of a run get this much time after the faults. */
const QUIET_MICROS: Micros = 4 * SECOND;
/** The run looks at the final check this soon, so that further tries do not fill the story of a failure. */
const FIRST_TRY_MICROS: Micros = 200 * MILLISECOND;
const MIN_STEP_LIMIT_MICROS: Micros = 10 * SECOND;
/** Other seeds may need longer than the one from which times are learned. */
const MARGIN = 2;

/** The ports and times that runs without faults have shown. */
interface Pace extends Pick<Workload, 'ports' | 'stepLimitMicros'>, Pick<WorkloadShape, 'startMicros' | 'stepMicros'> {}

const UNKNOWN_PACE: Pace = { ports: {}, stepLimitMicros: MINUTE, startMicros: 0, stepMicros: {} };
const NO_WORKLOAD: Workload = { ports: {}, stepLimitMicros: MINUTE, steps: [] };

/** The other built-in rules are about the system. */
const RULES_OF_TESTER: readonly Rule[] = ['process/no-crash', 'process/no-busy-loop', 'process/assertions'];

export class ScenarioTest {
  readonly definition: TestDefinition;
  readonly #shape: Omit<WorkloadShape, keyof Pace>;
  #pace = UNKNOWN_PACE;

  constructor(options: Options, definition: TestDefinition) {
    const { workload = {}, test = {} } = options;
    this.definition = definition;
    this.#shape = {
      names: Object.keys(workload),
      maxClients: test.clients ?? 3,
      maxSteps: test.steps ?? 30,
      maxPauseMicros: test.pause === undefined ? undefined : toMicros(test.pause, '`test.pause`'),
    };
  }

  /** Returns undefined if the scenario has none of the functions. Throws ContractError if an option is invalid. */
  static of(options: Options, locate: () => string | undefined): ScenarioTest | undefined {
    const { name, setup, workload, finalCheck, test: { env } = {} } = options;
    checkWorkload(options);
    if ((setup ?? workload ?? finalCheck) === undefined) {
      if (env === undefined) return undefined;
      throw new ContractError(
        '`test.env` is for `setup`, `workload` and `finalCheck`: expected `env` in nodeProcess() for a program',
      );
    }
    checkGenerators(options);
    // oxlint-disable-next-line typescript/unbound-method -- not called: marks where the stack trace starts
    const callers = listCallers(ScenarioTest.of);
    return new ScenarioTest(options, { scenario: name, functions: options, env: readEnv(env), callers, locate });
  }

  /** The time of the first step. Drawn faults start then too. */
  get startMicros(): Micros {
    return this.#pace.startMicros;
  }

  /** Runs the scenario without faults, unless it has done so before. */
  learn(scenario: Scenario, settings: unknown): void {
    if (this.#pace !== UNKNOWN_PACE) return;
    const idle = { settings, faults: [], drawsNoFaults: true };
    const ports = learnPorts(scenario, idle);
    const plan = this.#withSteps(idle, { ...UNKNOWN_PACE, ports }, new SeededStreams(''));
    const { readyMicros = 0, stepMicros = {} } = learnProgress(scenario, plan) ?? {};
    this.#pace = {
      ports,
      startMicros: MARGIN * readyMicros + 100 * MILLISECOND,
      stepMicros,
      stepLimitMicros: Math.max(MIN_STEP_LIMIT_MICROS, MARGIN * Math.max(0, ...Object.values(stepMicros))),
    };
  }

  /** Draws the steps, and sets the end of the faults. `needs` is undefined for a run without faults. */
  addWorkload(plan: Plan, streams: RandomStreams, needs?: FaultNeeds): Plan {
    return this.#withSteps(plan, this.#pace, streams, needs);
  }

  #withSteps(plan: Plan, pace: Pace, streams: RandomStreams, needs?: FaultNeeds): Plan {
    const { ports, stepLimitMicros, startMicros, stepMicros } = pace;
    const steps = drawSteps(streams.stream('plan/workload'), { ...this.#shape, ...pace }, needs);
    const last = steps.at(-1);
    const endMicros =
      last === undefined
        ? startMicros + WITHOUT_STEPS_MICROS
        : last.atMicros + (stepMicros[last.name] ?? 0) + TAIL_MICROS;
    return {
      ...plan,
      workload: { ports, stepLimitMicros, steps },
      faultsEndMicros: Math.max(endMicros, lastFaultEndMicros(plan.faults, Infinity)),
    };
  }

  plannedEndOf({ faultsEndMicros = 0, workload = NO_WORKLOAD }: Plan): Micros {
    return Math.max(faultsEndMicros, workload.steps.at(-1)?.atMicros ?? 0) + QUIET_MICROS;
  }

  /** Whether a built-in rule leaves out this group. */
  isExempt(rule: Rule, group: string | undefined): boolean {
    return group === TEST_NODE && !RULES_OF_TESTER.includes(rule);
  }

  /** Gives the test process its part of the plan, and lets the run wait for it. */
  addTo(spec: WorldSpec, plan: Plan, cluster: Cluster, run: RunFacts): WorldSpec {
    const patience = run.patience!;
    const { settings, faultsEndMicros = 0 } = plan;
    const { ports, ...workload } = plan.workload ?? NO_WORKLOAD;
    const { names, groups } = cluster.roster;
    const starts = Object.entries(groups).flatMap(([group, ids]) => {
      const ready = cluster.readyOf(group);
      const conditions = ready === undefined ? (ports[group] ?? []).map((port) => ({ port })) : [ready];
      return ids.flatMap((id) => conditions.map(({ port, path }: Ready) => ({ server: `${names[id]}:${port}`, path })));
    });
    const options: TesterOptions = {
      ...workload,
      // A failure file may be older than the removal of a step.
      steps: workload.steps.filter(({ name }) => this.#shape.names.includes(name)),
      settings,
      servers: starts.map(({ server }) => server),
      healthChecks: starts.flatMap(({ server, path }) => (path === undefined ? [] : `http://${server}${path}`)),
      mustSucceed: this.#shape.names.filter((name) => run.isOn('steps/succeed', name)),
      countsResponses: plan.drawsNoFaults === true,
      faultsEndMicros,
      patienceMicros: patience.limitMicros,
      repeatsFailedSteps: run.usualRoutes !== undefined,
    };
    const sinceMicros: Patience['sinceMicros'] = (view) => {
      const { readyMicros, checkingSinceMicros } = progressOf(view) ?? {};
      return readyMicros === undefined ? faultsEndMicros : checkingSinceMicros;
    };
    const deadlines = [...this.#deadlinesOf(plan, options, patience), ...(spec.deadlines ?? [])];
    return {
      ...spec,
      nodes: spec.nodes.map((node) => (node.name === TEST_NODE ? { ...node, options } : node)),
      budget: {
        limits: [],
        ...spec.budget,
        allows: (view, fault: Fault) => sparesTester(view, fault) && spec.budget?.allows?.(view, fault) !== false,
      },
      deadlines: deadlines.map((each) =>
        each.patience === undefined ? each : { ...each, patience: { ...each.patience, sinceMicros } },
      ),
    };
  }

  #deadlinesOf(plan: Plan, { servers }: TesterOptions, patience: Patience): Deadline[] {
    const timing = { atMicros: this.plannedEndOf(plan) - QUIET_MICROS + FIRST_TRY_MICROS, patience };
    const workloadEnds: Deadline = {
      ...timing,
      property: 'the workload ends',
      expected: 'the test starts, and each of its steps returns or throws',
      check(view) {
        const progress = progressOf(view);
        if (progress === undefined)
          return servers.length === 0
            ? 'the test has not started: its file does not finish loading'
            : `the test waits for ${servers.join(', ')} to accept connections. Does the node start, and is \`ready\` its port?`;
        if (progress.checkingSinceMicros === undefined) return progress.problem!;
        const [step] = progress.openSteps;
        return step && `the step '${step.name}' with ${step.id} never ends. If its client has no timeout, give it one`;
      },
    };
    const finalCheckPasses: Deadline = {
      ...timing,
      property: 'finalCheck',
      expected: 'the final check passes once faults and workload are over',
      applies: (view) => progressOf(view)?.readyMicros !== undefined,
      check: (view) => progressOf(view)!.problem ?? undefined,
    };
    return this.definition.functions.finalCheck === undefined ? [workloadEnds] : [finalCheckPasses, workloadEnds];
  }
}

/** Faults wait for the setup. They may break the connections of the test process, but they never stop or slow it. */
function sparesTester(view: WorldView, fault: Fault): boolean {
  if (progressOf(view)?.readyMicros === undefined) return false;
  if (!targetsOf(fault).includes(view.nodeCount - 1)) return true;
  return fault.kind === 'call-fault'
    ? !stopsCaller(fault.action)
    : findFaultDefinition(fault.kind)!.family !== 'processes';
}

function checkWorkload({ workload, test = {} }: Options): void {
  checkOptionNames(test, { clients: true, steps: true, pause: true, env: true }, '`test`');
  if (workload === undefined) {
    const size = (['clients', 'steps', 'pause'] as const).find((option) => test[option] !== undefined);
    if (size === undefined) return;
    throw new ContractError(`\`test.${size}\` has no effect: expected a \`workload\``);
  }
  const steps = Object.prototype.toString.call(workload) === '[object Object]' ? Object.values(workload) : [];
  if (steps.length === 0 || !steps.every((step) => typeof step === 'function'))
    throw new ContractError('invalid `workload`: expected steps by name, such as { async order({ id }) { … } }');
  for (const option of ['clients', 'steps'] as const) {
    const count = test[option] ?? 1;
    if (!Number.isInteger(count) || count < 1)
      throw new ContractError(`invalid \`test.${option}\` ${JSON.stringify(count)}: expected an integer from 1`);
  }
}

function checkGenerators(options: Options): void {
  const functions = [options.setup, options.finalCheck, ...Object.values(options.workload ?? {})];
  if (functions.some((each) => Object.prototype.toString.call(each).includes('Generator')))
    throw new ContractError('the body of a generator would never run: expected a function without `*`');
}

/** Throws ContractError if an option contradicts `setup`, `workload` or `finalCheck`. */
export function checkSuitsTest(duration: unknown, faultsUntil: unknown, { phase, checkers }: CheckList): void {
  const times = { '`duration`': duration, '`faults.until`': faultsUntil, 'liveness()': phase };
  const [fixed] = Object.entries(times).find(([, value]) => value !== undefined) ?? [];
  if (fixed !== undefined)
    throw new ContractError(
      `a run with \`setup\`, \`workload\` or \`finalCheck\` ends by itself, and has no ${fixed}: expected \`test.steps\` for a longer workload, or \`recoversWithin\` for a time limit`,
    );
  // Such a check would pass with its own copy of a variable of the workload, which never changes.
  const outside = checkers.find(({ conditionOf }) => conditionOf !== undefined)?.conditionOf;
  if (outside !== undefined)
    throw new ContractError(
      `${outside} in \`checks\` runs outside of the simulation, and cannot see the variables of \`workload\`: expected the check in \`finalCheck\`, in a step, or as always() of barksim/inside in a program`,
    );
}

function readEnv(env: TestOptions['env'] = {}): Record<string, string> {
  const given = Object.entries(env).filter(([, value]) => value !== undefined);
  if (typeof env === 'object' && given.every(([, value]) => typeof value === 'string'))
    return Object.fromEntries(given) as Record<string, string>;
  throw new ContractError(
    "invalid `test.env`: expected strings by name, such as { REGION: 'eu', BUG: process.env.BUG }",
  );
}
