/**
 * Shows progress on standard error, as a bar in a terminal or a line every 10 seconds elsewhere. No lines are printed
 * in the first 2 seconds. If updates stop, the last status is shown again, with the elapsed time and how far the
 * current run has gotten.
 */
import { performance } from 'node:perf_hooks';
import { Format, SingleBar } from 'cli-progress';
import type { SearchProgress } from '@barksim/explorer';
import { printable } from '@barksim/debugger';
import type { CampaignProgress, HarmProgress, ShrinkProgress } from '@barksim/fuzzer';
import { counted, formatMicros, grouped, listenToHeartbeat, type Heartbeat } from '@barksim/sim-core';
import { listenToPreparations } from '@barksim/sim-core/internal';
import { printError, type Terminal } from './terminal.ts';

const FIRST_LINE_AFTER_MILLIS = 2_000;
const LINE_EVERY_MILLIS = 10_000;
/** If there is no update for this long, the last status is shown again with the new elapsed time. */
const REPEAT_AFTER_MILLIS = { bar: 1_000, lines: 30_000 };
/** Number of runs before an estimate is shown, because the first runs are much slower than the rest. */
const WARM_UP_RUNS = 20;

/** A campaign's seed and time limits. The progress bar follows the one that is closer to being reached. */
interface ProgressGoal {
  readonly seeds: number | undefined;
  readonly timeBudgetMillis: number | undefined;
  /** Whether the campaign starts with a fault-free run. */
  readonly hasFirstRun?: boolean;
  /** Whether the first failure ends the campaign, in which case the remaining time is unknown. */
  readonly mayEndEarly?: boolean;
}

export interface ProgressDisplay<Progress> {
  update(progress: Progress): void;
  /** Prints text that the progress bar won't overwrite. */
  print(text: string): void;
  /** Removes the bar before the results are printed. */
  end(): void;
}

interface Stage {
  /** How much is done, from 0 to 1. Omitted for work of unknown length. */
  readonly fraction?: number;
  readonly done: string;
  readonly found?: string;
  /** Estimated time until the stage finishes. */
  readonly leftMillis?: number | undefined;
}

interface TimedStage extends Stage {
  readonly wallMillis: number;
}

export function createProgress(terminal: Terminal, goal: ProgressGoal): ProgressDisplay<CampaignProgress> {
  const first = goal.hasFirstRun === true ? 'running without faults' : countOf(0, goal.seeds, 'seed');
  return display(terminal, { done: first }, (progress) => stageOfCampaign(progress, goal));
}

/** Describes a campaign's progress. Time left is estimated separately for `serialRuns` test cases and for seeds. */
function stageOfCampaign(progress: CampaignProgress, goal: ProgressGoal): Stage {
  const { seeds, timeBudgetMillis = Infinity, mayEndEarly = false } = goal;
  const { stage, stageMillis, namedRun, namedCount, seedsRun, failures, wallMillis } = progress;
  if (stage === 'listing') return { done: 'finding out what each request writes' };
  const [run, all = Infinity] = stage === 'named' ? [namedRun, namedCount] : [seedsRun, seeds];
  const neededMillis = run <= Math.min(WARM_UP_RUNS, all / 4) ? Infinity : (stageMillis * (all - run)) / run;
  const leftMillis = Math.min(neededMillis, timeBudgetMillis - wallMillis);
  const turn = seedsRun === seeds ? 'after' : 'before';
  return {
    fraction: Math.min(1, Math.max(run / all, wallMillis / timeBudgetMillis)),
    done: stage === 'named' ? `${countOf(run, all, 'trial')} ${turn} the seeds` : countOf(run, seeds, 'seed'),
    found: counted(failures, 'failure'),
    leftMillis: !mayEndEarly && leftMillis > 0 && leftMillis < Infinity ? leftMillis : undefined,
  };
}

/** Calls `work`, which runs the same simulation one or more times. Shows progress only if that takes a while. */
export function withRunProgress<Result>(
  terminal: Terminal,
  done: string,
  work: () => Promise<Result>,
): Promise<Result> {
  return withProgress(
    display(terminal, { done }, () => ({ done })),
    work,
  );
}

export function createShrinkProgress(terminal: Terminal): ProgressDisplay<ShrinkProgress> {
  return display(terminal, { done: 'shrinking' }, ({ smallestEvents, runs }) => ({
    done: `shrinking: down to ${counted(smallestEvents, 'event')}`,
    found: `${counted(runs, 'run')} tried`,
  }));
}

export function createHarmProgress(terminal: Terminal): ProgressDisplay<HarmProgress> {
  return display(terminal, { done: 'looking for harm' }, ({ runs }) => ({
    done: 'looking for harm',
    found: counted(runs, 'run'),
  }));
}

export function createSearchProgress(terminal: Terminal, maxStates: number): ProgressDisplay<SearchProgress> {
  return display(terminal, { done: 'searching' }, ({ states, searched, depth }) => ({
    fraction: Math.min(1, Math.max(states / maxStates, searched / states)),
    done: counted(states, 'state'),
    found: `event ${depth}`,
  }));
}

/** The page rendering step that is about to start. */
interface PageProgress {
  /** The run's title, such as `Smallest run`. */
  readonly run: string;
  readonly step: string;
}

export function createPageProgress(terminal: Terminal, steps: number): ProgressDisplay<PageProgress> {
  let begun = 0;
  return display(terminal, { done: 'building the HTML page' }, ({ run, step }) => {
    begun += 1;
    return {
      fraction: (begun - 1) / steps,
      done: `building the HTML page (${run.toLowerCase()})`,
      found: step,
    };
  });
}

/** Runs `work` with a callback for reporting progress, and removes the display afterward. */
export async function withProgress<Progress, Result>(
  shown: ProgressDisplay<Progress>,
  work: (onProgress: (progress: Progress) => void) => Promise<Result>,
): Promise<Result> {
  try {
    return await work((progress) => shown.update(progress));
  } finally {
    shown.end();
  }
}

/** Creates a progress display that shows `first` until the first update. */
function display<Progress>(
  terminal: Terminal,
  first: Stage,
  stageOf: (progress: Progress) => Stage,
): ProgressDisplay<Progress> {
  const shown = terminal.isWatched ? progressBar(terminal) : progressLines(terminal);
  const startedAt = performance.now();
  let stage = first;
  let updatedAt = startedAt;
  const repeat = (heartbeat?: Heartbeat): void => {
    const now = performance.now();
    if (now - updatedAt < REPEAT_AFTER_MILLIS[terminal.isWatched ? 'bar' : 'lines']) return;
    shown.update({
      ...(heartbeat === undefined ? stage : withPosition(stage, heartbeat)),
      wallMillis: now - startedAt,
    });
  };
  // The timer covers runs in other threads. Runs in this thread block timers, so they use the heartbeat.
  const timer = setInterval(repeat, REPEAT_AFTER_MILLIS.bar).unref();
  const stopListening = listenToHeartbeat(repeat);
  const stopAnnouncing = listenToPreparations((text) => shown.print(printable(text)));
  return {
    update(progress) {
      stage = stageOf(progress);
      updatedAt = performance.now();
      shown.update({ ...stage, wallMillis: updatedAt - startedAt });
    },
    print: (text) => shown.print(text),
    end() {
      clearInterval(timer);
      stopListening();
      stopAnnouncing();
      shown.end();
    },
  };
}

function withPosition({ found, ...stage }: Stage, { events, atMicros, awaited }: Heartbeat): Stage {
  const position = `event ${grouped(events)} at ${formatMicros(atMicros)}`;
  const waiting = awaited === undefined ? [] : `waiting for ${printable(awaited)}`;
  return { ...stage, found: [found ?? [], position, waiting].flat().join(', ') };
}

/** Creates a bar that appears on the first update. It changes no terminal modes, in case a signal kills barksim. */
function progressBar(terminal: Terminal): ProgressDisplay<TimedStage> {
  const bar = new SingleBar({
    stream: terminal.errors,
    format: (options, state, texts) => {
      const share = texts.hasFraction ? '  {bar} {percentage}%' : '';
      return Format.Formatter({ ...options, format: `${share}  {done}  {found}  {left}` }, state, texts);
    },
    barsize: Math.max(6, Math.min(30, (terminal.errors.columns ?? 80) - 74)),
    barCompleteChar: '#',
    barIncompleteChar: '.',
    clearOnComplete: true,
    // Despite the name, this truncates long lines.
    linewrap: true,
    fps: 10,
    stopOnComplete: false,
    gracefulExit: false,
  });
  return {
    update(stage) {
      const { fraction = 0, done, found = '', wallMillis, leftMillis } = stage;
      const value = Math.floor(fraction * 1_000);
      const left = leftMillis === undefined ? `${Math.round(wallMillis / 1_000)}s` : describeLeft(leftMillis);
      const texts = { hasFraction: stage.fraction !== undefined, done, found, left };
      if (bar.isActive) bar.update(value, texts);
      else bar.start(1_000, value, texts);
    },
    print(text) {
      bar.stop();
      printError(terminal, text);
    },
    end() {
      bar.stop();
    },
  };
}

function progressLines(terminal: Terminal): ProgressDisplay<TimedStage> {
  let nextLineAt = FIRST_LINE_AFTER_MILLIS;
  return {
    update(stage) {
      const { done, found = [], wallMillis, leftMillis } = stage;
      if (wallMillis < nextLineAt) return;
      nextLineAt = wallMillis + LINE_EVERY_MILLIS;
      const left = leftMillis === undefined ? [] : `about ${describeLeft(leftMillis)}`;
      printError(terminal, [done, found, `${Math.round(wallMillis / 1_000)}s`, left].flat().join(', '));
    },
    print: (text) => printError(terminal, text),
    end() {},
  };
}

function countOf(run: number, all: number | undefined, noun: string): string {
  return all === undefined ? counted(run, noun) : `${grouped(run)} of ${counted(all, noun)}`;
}

function describeLeft(millis: number): string {
  return millis < 100_000 ? `${Math.ceil(millis / 1_000)}s left` : `${Math.round(millis / 60_000)} min left`;
}
