/** The HTML page of a failure, or of any seed. */
import { nameRun, printable, targetOfFailure, traceHandlers, withStory, type HandlerTrace } from '@barksim/debugger';
import { adaptFailure, readFailureFile, withUsableRecordings, type SeedOptions } from '@barksim/fuzzer';
import {
  callFromEventLoop,
  failureOf,
  replayOptions,
  runSeed,
  withoutServerRecordings,
  type Failure,
  type RunReport,
  type Story,
} from '@barksim/sim-core';
import {
  filesOfFocus,
  readSources,
  PRECOMPUTING_STEPS,
  precomputeRun,
  renderPage,
  type SavedRun,
  type ShownRun,
} from '@barksim/view';
import { maskText } from '@barksim/wire';
import { replayLine, runLine } from '../../output/command-lines.ts';
import { createPageProgress, withProgress } from '../../output/progress.ts';
import { printError, type Terminal } from '../../output/terminal.ts';
import type { FoundScenario } from '../../project/catalog.ts';
import { lineSourceOf } from '../lines/line-source.ts';
import { findSimulator } from './find-simulator.ts';
import { readPagePart } from './page-parts.ts';

type PageScenario = Pick<FoundScenario, 'scenario' | 'catalogUrl'>;

/** A run as its page shows it, with its story. */
export type Recording = ReturnType<typeof precomputeRun>;

/** What this command has already done with a run. */
interface EarlierWork {
  /** Whether it has saved the story. An older story may come from other code, or from another barksim. */
  readonly isFresh?: boolean;
  readonly recording?: Recording | undefined;
}

interface RunToShow extends Pick<ShownRun, 'title' | 'name' | 'command'>, EarlierWork {
  /** May execute the run. */
  readonly load: () => Failure | SavedRun;
}

/** Returns the path of the page beside a failure file. */
export function pageFileOf(file: string): string {
  return file.replace(/(\.small)?(\.json)?$/, '.html');
}

/**
 * `files` has the failure files that the page shows, with the shrunk one first. `recording` belongs to the first
 * one, if this command has already recorded it.
 */
export function renderFailurePage(
  terminal: Terminal,
  found: PageScenario,
  files: readonly [string, ...string[]],
  { isFresh = false, recording }: EarlierWork = {},
): Promise<string> {
  const runs = files.map((file, position): RunToShow => {
    const saved = adaptFailure(found.scenario, readFailureFile(file));
    return {
      title: saved.foundIn === undefined ? 'Run as found' : 'Smallest run',
      name: nameRun(saved),
      command: replayLine(terminal, file),
      recording: position === 0 ? recording : undefined,
      isFresh,
      load: () => (position === 0 && recording !== undefined ? saved : withUsableRecordings(found.scenario, saved)),
    };
  });
  return renderRuns(terminal, found, runs);
}

/** A saved story stays only if the run is another one by now, because the page then shows nothing else. */
function tellAgain({ scenario }: PageScenario, failure: Failure): Story | undefined {
  const { story, seed, fingerprint } = failure;
  const hasChanged = story && runSeed(scenario, seed, replayOptions(failure)).fingerprint !== fingerprint;
  return hasChanged ? story : withStory(scenario, failure).story;
}

/** Returns the page of a seed, with or without a violation. `options` are those of the run. */
export function renderSeedPage(
  terminal: Terminal,
  found: PageScenario,
  report: RunReport,
  options: SeedOptions,
): Promise<string> {
  const { scenario, seed, bug = null, untilMicros, plan, events, simulatedMicros, fingerprint } = report;
  const passed = {
    scenario,
    seed,
    options: { bug, untilMicros, strict: false },
    plan,
    events,
    simulatedMicros,
    fingerprint,
  };
  const failure = failureOf(found.scenario, report, options);
  const run: RunToShow = {
    title: `Seed ${seed}`,
    name: nameRun({ ...passed, failingSeed: { ...options, seed } }),
    command: runLine(terminal, scenario, seed, options),
    load: () => failure ?? passed,
  };
  return renderRuns(terminal, found, [run]);
}

function isFailure(run: Failure | SavedRun): run is Failure {
  return run.violation !== undefined;
}

/**
 * The page shows all events, so it needs no list of the last ones. It also has no use for server recordings, which are
 * not masked.
 */
function savedRunOf({ lastEvents: _lastEvents, ...saved }: SavedRun & Partial<Failure>): SavedRun {
  return { ...saved, plan: withoutServerRecordings(saved.plan) };
}

/** A page without the handlers' lines is better than none. */
function traceCode(terminal: Terminal, found: PageScenario, failure: Failure): Promise<HandlerTrace[]> {
  const target = {
    ...targetOfFailure(found.scenario, failure),
    story: failure.story,
    lineSource: lineSourceOf(found.catalogUrl),
  };
  return traceHandlers(target).catch((error: unknown) => {
    printError(terminal, printable(`barksim: the page cannot show the lines that ran: ${String(error)}`));
    return [];
  });
}

async function renderRuns(terminal: Terminal, found: PageScenario, wanted: readonly RunToShow[]): Promise<string> {
  const { scenario } = found;
  const runs: ShownRun[] = [];
  let simulator: string | undefined;
  await withProgress(
    createPageProgress(terminal, wanted.length * (1 + PRECOMPUTING_STEPS.length)),
    async (onProgress) => {
      for (const [position, { load, isFresh, recording, ...words }] of wanted.entries()) {
        const onStep = (step: string): void => onProgress({ run: words.title, step });
        onStep('loading');
        const saved = await callFromEventLoop(load);
        const trace = (story: Story | undefined): Promise<HandlerTrace[]> | undefined =>
          position === 0 && story && isFailure(saved) ? traceCode(terminal, found, { ...saved, story }) : undefined;
        const fresh = isFresh ? saved.story : undefined;
        // With a fresh story, the thread works while this one prepares the run.
        const tracing = trace(fresh);
        if (position === 0) simulator = await findSimulator(found, saved);
        const record = (): Recording => recording ?? precomputeRun(scenario, saved, onStep);
        const {
          story: told,
          mask,
          ...content
        }: Partial<Recording> = simulator === undefined ? await callFromEventLoop(record) : {};
        let story = fresh ?? told;
        // A browser cannot find lines of code, so a run that it executes needs a saved story.
        if (isFailure(saved)) story ??= await callFromEventLoop(() => tellAgain(found, saved));
        const handlers = (await (tracing ?? trace(story))) ?? [];
        const traced = handlers.flatMap(({ functions }) => functions.map(({ file }) => file));
        const named = content.sources?.map(({ file }) => file) ?? filesOfFocus(story);
        const sources = readSources([...named, ...traced], mask ?? maskText);
        runs.push({
          ...words,
          saved: savedRunOf({ ...saved, ...(story && { story }) }),
          ...content,
          sources,
          handlers,
        });
      }
    },
  );
  const parts = {
    styles: readPagePart('page.css'),
    program: readPagePart('program.js'),
    simulator,
    notices: readPagePart('program-notices.txt') + readPagePart('built-in-simulator-notices.txt'),
  };
  return renderPage({ summary: scenario.description.split('\n', 1)[0]!, runs }, parts);
}
