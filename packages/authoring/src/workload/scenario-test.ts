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
import { toMicros } from '../duration.ts';
import type { Groups } from '../groups.ts';
import type { Roster } from '../program.ts';
import type { RunFacts } from '../properties/property.ts';
import type { ScenarioOptions } from '../scenario-options.ts';
import { lastFaultEndMicros } from '../simplifications.ts';
import { checkSharedVariables } from './shared-variables.ts';
import { drawSteps, type FaultNeeds, type WorkloadShape } from './draw-workload.ts';
import { learnPorts, learnProgress, progressOf } from './learn-pace.ts';
import type { TestDefinition, TesterOptions } from './test-contract.ts';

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

/** The other built-in rules are about the system. The test process may well wait forever for a step. */
const RULES_OF_TESTER: readonly Rule[] = ['process/no-crash', 'process/no-busy-loop', 'process/assertions'];

export class ScenarioTest {
  readonly definition: TestDefinition;
  readonly #shape: Omit<WorkloadShape, keyof Pace>;
  #pace = UNKNOWN_PACE;

  constructor(options: Options, definition: TestDefinition) {
    const { workload = {}, load = {} } = options;
    this.definition = definition;
    this.#shape = {
      names: Object.keys(workload),
      maxClients: load.clients ?? 3,
      maxSteps: load.steps ?? 30,
      maxPauseMicros: load.pause === undefined ? undefined : toMicros(load.pause, '`load.pause`'),
    };
  }

  /** Returns undefined if the scenario has none of the functions. Throws ContractError if an option is invalid. */
  static of(options: Options, locate: () => string | undefined, readStack: () => string): ScenarioTest | undefined {
    const { name, setup, workload, finalCheck } = options;
    checkWorkload(options);
    if ((setup ?? workload ?? finalCheck) === undefined) return undefined;
    checkTimes(options);
    checkSharedVariables(options);
    return new ScenarioTest(options, { scenario: name, functions: options, locate, readStack });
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
  addTo(spec: WorldSpec, plan: Plan, { names, groups }: Roster, run: RunFacts): WorldSpec {
    const patience = run.patience!;
    const { settings, faults, interventions = [], faultsEndMicros = 0 } = plan;
    const { ports, ...workload } = plan.workload ?? NO_WORKLOAD;
    const starts = interventions.length > 0 ? [0] : faults.map(({ at }) => at);
    const options: TesterOptions = {
      ...workload,
      // A failure file may be older than the removal of a step.
      steps: workload.steps.filter(({ name }) => this.#shape.names.includes(name)),
      settings,
      servers: Object.entries(groups).flatMap(([group, ids]) =>
        ids.flatMap((id) => (ports[group] ?? []).map((port) => `${names[id]}:${port}`)),
      ),
      faultsStartMicros: starts.length === 0 ? null : Math.min(...starts),
      faultsEndMicros,
      patienceMicros: patience.limitMicros,
      repeatsFailedSteps: run.usualRoutes !== undefined,
    };
    const sinceMicros: Patience['sinceMicros'] = (view) => {
      const { readyMicros, checkingSinceMicros } = progressOf(view) ?? {};
      return readyMicros === undefined ? faultsEndMicros : checkingSinceMicros;
    };
    const deadlines = [this.#deadlineOf(plan, options, patience), ...(spec.deadlines ?? [])];
    return {
      ...spec,
      nodes: spec.nodes.map((node) => (node.name === TEST_NODE ? { ...node, options } : node)),
      budget: {
        limits: [],
        ...spec.budget,
        allows: (view, fault) => sparesTester(view, fault) && spec.budget?.allows?.(view, fault) !== false,
      },
      deadlines: deadlines.map((each) =>
        each.patience === undefined ? each : { ...each, patience: { ...each.patience, sinceMicros } },
      ),
    };
  }

  #deadlineOf(plan: Plan, { servers }: TesterOptions, patience: Patience): Deadline {
    const hasCheck = this.definition.functions.finalCheck !== undefined;
    return {
      property: hasCheck ? 'finalCheck' : 'the workload ends',
      expected: hasCheck ? 'the final check passes once faults and workload are over' : 'the workload ends',
      atMicros: this.plannedEndOf(plan) - QUIET_MICROS + FIRST_TRY_MICROS,
      patience,
      check(view) {
        const progress = progressOf(view);
        if (progress === undefined) return `the test has not started: it waits for ${servers.join(', ') || 'its file'}`;
        return progress.problem ?? undefined;
      },
    };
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

function checkWorkload({ workload, load }: Options): void {
  if (workload === undefined && load === undefined) return;
  if (workload === undefined) throw new ContractError('`load` has no effect: expected a `workload`');
  const steps = Object.prototype.toString.call(workload) === '[object Object]' ? Object.values(workload) : [];
  if (steps.length === 0 || !steps.every((step) => typeof step === 'function'))
    throw new ContractError('invalid `workload`: expected steps by name, such as { async order({ id }) { … } }');
  checkOptionNames(load ?? {}, { clients: true, steps: true, pause: true }, '`load`');
  for (const option of ['clients', 'steps'] as const) {
    const count = load?.[option] ?? 1;
    if (!Number.isInteger(count) || count < 1)
      throw new ContractError(`invalid \`load.${option}\` ${JSON.stringify(count)}: expected an integer from 1`);
  }
}

function checkTimes(options: Options): void {
  const fixed = (['duration', 'faultsEnd', 'liveness'] as const).find((option) => options[option] !== undefined);
  if (fixed === undefined) return;
  throw new ContractError(
    `a run with \`setup\`, \`workload\` or \`finalCheck\` ends by itself, and has no \`${fixed}\`: expected \`load\` for a longer workload, or \`recoversWithin\` for a time limit`,
  );
}
