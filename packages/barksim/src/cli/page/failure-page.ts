/** Renders the HTML page for a failure file or a seed. */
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

/** The data that an HTML report needs to show a run without re-executing it. */
export type Recording = ReturnType<typeof precomputeRun>;

/** Results that this command has already computed for a run, and that the page can reuse. */
interface EarlierWork {
  /** Whether this command computed the failure's explanation. A saved one may predate a code change. */
  readonly isFresh?: boolean;
  readonly recording?: Recording | undefined;
}

interface RunToShow extends Pick<ShownRun, 'title' | 'name' | 'command'>, EarlierWork {
  /** Loads the run, executing it if necessary. */
  readonly load: () => Failure | SavedRun;
}

/** Returns the path of the HTML report for a failure file, in the same directory. */
export function pageFileOf(file: string): string {
  return file.replace(/(\.small)?(\.json)?$/, '.html');
}

/**
 * Renders several failure files as one HTML report. Pass the shrunk one first. `recording`, if given, is the
 * precomputed page data for that first file.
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

/** Recomputes the events that explain a failure. Keeps the saved ones if the run no longer replays identically. */
function recomputeStory({ scenario }: PageScenario, failure: Failure): Story | undefined {
  const { story, seed, fingerprint } = failure;
  const hasChanged = story && runSeed(scenario, seed, replayOptions(failure)).fingerprint !== fingerprint;
  return hasChanged ? story : withStory(scenario, failure).story;
}

/** Renders the HTML report for a seed, whether or not it failed. `options` are the options it ran with. */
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

/** Strips the server recordings, which must stay out of a page because they aren't masked. */
function savedRunOf(saved: SavedRun): SavedRun {
  return { ...saved, plan: withoutServerRecordings(saved.plan) };
}

/** Records which lines the handlers ran. An error only causes a warning, because the page works without this data. */
function traceCode(terminal: Terminal, found: PageScenario, failure: Failure): Promise<HandlerTrace[]> {
  const target = {
    ...targetOfFailure(found.scenario, failure),
    story: failure.story,
    lineSource: lineSourceOf(found.catalogUrl),
  };
  return traceHandlers(target).catch((error: unknown) => {
    printError(terminal, printable(`barksim: the HTML report cannot show which source lines ran: ${String(error)}`));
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
        // With a fresh story, tracing can start in its own thread while this one prepares the run.
        const tracing = trace(fresh);
        if (position === 0) simulator = await findSimulator(found, saved);
        const record = (): Recording => recording ?? precomputeRun(scenario, saved, onStep);
        const precomputed: Partial<Recording> = simulator === undefined ? await callFromEventLoop(record) : {};
        const { story: precomputedStory, mask, ...content } = precomputed;
        let story = fresh ?? precomputedStory;
        // The browser can't look up source lines, so even a run that it executes needs a precomputed story.
        if (isFailure(saved)) story ??= await callFromEventLoop(() => recomputeStory(found, saved));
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
