/** Executes runs for the page, in a worker inside of it. */
import {
  failureIn,
  findDecisionInSteps,
  openBranch,
  runBranch,
  summarizeDecision,
  withStory,
  type BranchChange,
} from '@barksim/debugger';
import { failureFileName, formatFailure, Timeline, type Failure, type Scenario } from '@barksim/sim-core/internal';
import { EventDescriber } from '../run/describe-event.ts';
import type { EventDetails } from '../run/page-run.ts';
import { recordRun } from '../run/run-recorder.ts';
import type {
  FailureFile,
  FoundDecision,
  OpenBranch,
  OpenRun,
  Simulator,
  SimulatorAnswer,
  SimulatorCall,
} from './simulator.ts';

/** Number of events whose state changes are recorded at once. */
const WINDOW_SIZE = 2_000;

interface OpenTimeline {
  readonly timeline: Timeline;
  /** The violation may be that of another run. */
  readonly failure: Failure;
  describer?: EventDescriber;
}

export class RunSimulator implements Simulator {
  readonly #scenario: Scenario;
  readonly #open: OpenTimeline[] = [];

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  open(failure: Failure): OpenRun {
    const { seed, plan } = failure;
    const { bug, untilMicros } = failure.options;
    const options = { plan, untilMicros, windowSize: WINDOW_SIZE, ...(bug !== null && { bug }) };
    return this.#add(new Timeline(this.#scenario, seed, options), failure);
  }

  branch(run: number, change: BranchChange): OpenBranch {
    const { timeline, failure } = this.#open[run]!;
    const branch = runBranch(timeline, change);
    const { sentence, firstDifference, plan, untilMicros } = branch;
    const changed = { ...failure, plan, options: { ...failure.options, untilMicros } };
    return { ...this.#add(openBranch(timeline, branch), changed), sentence, firstDifference };
  }

  save(run: number): FailureFile {
    const failure = failureIn(this.#open[run]!.timeline);
    if (failure === undefined) throw new Error('the run has no violation');
    return { name: failureFileName(failure).replace(/json$/, 'branch.json'), text: formatFailure(failure) };
  }

  decide(run: number): FoundDecision {
    const { timeline } = this.#open[run]!;
    const steps = findDecisionInSteps(timeline);
    for (;;) {
      const { done, value } = steps.next();
      if (done !== true) continue;
      if (value === undefined) throw new Error('the run has no violation');
      return { ...value, sentence: summarizeDecision(value) };
    }
  }

  #add(timeline: Timeline, failure: Failure): OpenRun {
    this.#open.push({ timeline, failure });
    const { scenario, violation } = timeline;
    const story = violation && withStory(scenario, { ...failure, violation }).story;
    return { id: this.#open.length - 1, run: recordRun(timeline, violation && (story?.lines ?? [])) };
  }

  describe(run: number, event: number): EventDetails {
    const open = this.#open[run]!;
    open.describer ??= new EventDescriber(open.timeline);
    return open.describer.describe(event);
  }
}

export interface WorkerScope {
  postMessage(answer: SimulatorAnswer): void;
  onmessage: ((event: { readonly data: SimulatorCall }) => void) | null;
}

/** Answers the calls of the page. All its runs have the same scenario. */
export function serveSimulator(
  findScenario: (name: string) => Promise<Scenario | undefined>,
  scope: WorkerScope,
): void {
  let simulator: RunSimulator | undefined;
  const answer = async ({ name, args }: SimulatorCall): Promise<unknown> => {
    if (simulator === undefined) {
      const { scenario: wanted } = args[0] as Failure;
      const scenario = await findScenario(wanted);
      if (scenario === undefined) throw new Error(`the page has no scenario ${wanted}`);
      simulator = new RunSimulator(scenario);
    }
    const method = simulator[name] as (...values: readonly unknown[]) => unknown;
    return method.apply(simulator, [...args]);
  };
  scope.onmessage = ({ data }) => {
    const { id } = data;
    answer(data).then(
      (result) => scope.postMessage({ id, result }),
      (error) => scope.postMessage({ id, error: error instanceof Error ? error.message : String(error) }),
    );
  };
}
