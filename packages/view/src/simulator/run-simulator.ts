/** Executes runs in the page's web worker. */
import {
  buildOverview,
  DebugCursor,
  describeNodes,
  detailsOf,
  failureIn,
  runBranch,
  storyOf,
  type BranchChange,
  type EventDetails,
  type RunFields,
} from '@barksim/debugger';
import { failureFileName, formatFailure, Timeline, type Scenario, type TimelineOptions } from '@barksim/sim-core';
import type {
  DifferentRun,
  FailureFile,
  OpenBranch,
  OpenRun,
  SavedRun,
  Simulator,
  SimulatorReply,
  SimulatorCall,
} from './simulator.ts';

/** The number of events whose state changes are recorded in one batch. */
const WINDOW_SIZE = 2_000;

/** Executes a saved run. */
export function timelineOf(scenario: Scenario, { seed, plan, options }: SavedRun, more: TimelineOptions): Timeline {
  const { bug, untilMicros } = options;
  return new Timeline(scenario, seed, {
    plan,
    untilMicros,
    ...(bug !== null && { bug }),
    ...more,
  });
}

class RunSimulator implements Simulator {
  readonly #scenario: Scenario;
  /** The open runs, indexed by id. `origin` is the saved run that each one replays or was branched from. */
  readonly #open: {
    readonly cursor: DebugCursor;
    readonly origin: SavedRun;
    readonly fields: RunFields | undefined;
  }[] = [];

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  open(saved: SavedRun): OpenRun | DifferentRun {
    const timeline = timelineOf(this.#scenario, saved, { windowSize: WINDOW_SIZE });
    const { fingerprint } = timeline;
    return fingerprint === saved.fingerprint ? this.#add(timeline, saved) : { fingerprint };
  }

  branch(run: number, change: BranchChange): OpenBranch {
    const { cursor, origin } = this.#open[run]!;
    const { timeline, ...outcome } = runBranch(cursor.timeline, change);
    return { ...this.#add(timeline, origin), ...outcome };
  }

  save(run: number): FailureFile {
    const failure = failureIn(this.#open[run]!.cursor.timeline);
    if (failure === undefined) throw new Error('the run has no violation');
    return { name: failureFileName(failure).replace(/json$/, 'branch.json'), text: formatFailure(failure) };
  }

  #add(timeline: Timeline, origin: SavedRun): OpenRun {
    const cursor = new DebugCursor(timeline);
    const { model } = cursor;
    const story = model.violation && storyOf(model, origin);
    const { run, fields } = buildOverview(model, () => story?.lines);
    this.#open.push({ cursor, origin, fields });
    return { id: this.#open.length - 1, run, ...(story?.focus && { focus: story.focus }) };
  }

  describe(run: number, event: number): EventDetails {
    const { cursor, fields } = this.#open[run]!;
    cursor.moveTo(event);
    const { model, world } = cursor;
    const nodes = describeNodes(model, world, cursor.event.header.node);
    const details = detailsOf(model, nodes, world.results.secrets.mask, { ids: fields?.ids });
    return { ...details, ...(fields && { fields: fields.tablesAt(world) }) };
  }
}

export interface WorkerScope {
  postMessage(answer: SimulatorReply): void;
  onmessage: ((event: { readonly data: SimulatorCall }) => void) | null;
}

/** Handles requests from the page. The scenario is loaded once, because all runs on a page share it. */
export function serveSimulator(
  findScenario: (name: string) => Promise<Scenario | undefined>,
  scope: WorkerScope,
): void {
  let simulator: RunSimulator | undefined;
  const answer = async ({ name, args }: SimulatorCall): Promise<unknown> => {
    if (simulator === undefined) {
      const { scenario: wanted } = args[0] as SavedRun;
      const scenario = await findScenario(wanted);
      if (scenario === undefined) throw new Error(`this page does not include the scenario ${wanted}`);
      simulator = new RunSimulator(scenario);
    }
    return Reflect.apply(simulator[name], simulator, args);
  };
  scope.onmessage = ({ data }) => {
    const { id } = data;
    answer(data).then(
      (result) => scope.postMessage({ id, result }),
      (error) => scope.postMessage({ id, error: error instanceof Error ? error.message : String(error) }),
    );
  };
}
