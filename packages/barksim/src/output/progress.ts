/**
 * Shows progress on standard error: a bar in a terminal, otherwise a line every 10 seconds. Work of less than 2 seconds
 * prints no lines. While a step takes long, its stage is shown again with the time and the position of the run.
 */
import { performance } from 'node:perf_hooks';
import { SingleBar } from 'cli-progress';
import type { SearchProgress } from '@barksim/explorer';
import { printable } from '@barksim/debugger';
import type { CampaignProgress, HarmProgress, ShrinkProgress } from '@barksim/fuzzer';
import { formatMicros, listenToHeartbeat, type Heartbeat } from '@barksim/sim-core';
import { listenToPreparations } from '@barksim/sim-core/internal';
import { counted, grouped } from './numbers.ts';
import { printError, type Terminal } from './terminal.ts';

const FIRST_LINE_AFTER_MILLIS = 2_000;
const LINE_EVERY_MILLIS = 10_000;
/** A stage is shown again after this time without an update. */
const REPEAT_AFTER_MILLIS = { bar: 1_000, lines: 30_000 };

/** The limits of a campaign. Progress is relative to the one that is closer. */
export interface ProgressGoal {
  readonly seeds: number | undefined;
  readonly timeBudgetMillis: number | undefined;
}

export interface ProgressDisplay<Progress> {
  update(progress: Progress): void;
  /** Prints lines that stay. */
  print(text: string): void;
  /** Removes the bar before the results are printed. */
  end(): void;
}

interface Stage {
  /** From 0 to 1. Missing for work of unknown length. */
  readonly fraction?: number;
  readonly done: string;
  readonly found?: string;
}

interface TimedStage extends Stage {
  readonly wallMillis: number;
}

export function createProgress(terminal: Terminal, goal: ProgressGoal): ProgressDisplay<CampaignProgress> {
  const stageOf = (progress: CampaignProgress): Stage => ({
    fraction: fractionDone(progress, goal),
    done: seedsOf(progress, goal),
    found: counted(progress.failures, 'failure'),
  });
  return display(terminal, stageOf({ seedsRun: 0, failures: 0, wallMillis: 0 }), stageOf);
}

/** Calls `work`, which executes a run once or several times. Shows nothing unless that takes long. */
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
  return display(terminal, { done: 'shrinking' }, ({ smallestEvents, runs, events, maxEvents }) => ({
    fraction: Math.min(1, events / maxEvents),
    done: `shrinking: down to ${counted(smallestEvents, 'event')}`,
    found: `${counted(runs, 'run')} tried`,
  }));
}

export function createHarmProgress(terminal: Terminal): ProgressDisplay<HarmProgress> {
  return display(terminal, { done: 'looking for harm' }, ({ runs, maxRuns }) => ({
    fraction: runs / maxRuns,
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

/** The step that begins, of the work on a page. */
export interface PageProgress {
  /** Such as `Smallest run`. */
  readonly run: string;
  readonly step: string;
}

export function createPageProgress(terminal: Terminal, steps: number): ProgressDisplay<PageProgress> {
  let begun = 0;
  return display(terminal, { done: 'writing the page' }, ({ run, step }) => {
    begun += 1;
    return {
      fraction: (begun - 1) / steps,
      done: `writing the page: ${run.toLowerCase()}`,
      found: step,
    };
  });
}

/** Runs `work`, which gets the function that shows its progress. */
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

/** `first` is the stage before the first update. */
function display<Progress>(
  terminal: Terminal,
  first: Stage,
  stageOf: (progress: Progress) => Stage,
): ProgressDisplay<Progress> {
  const shown = terminal.isWatched ? progressBar(terminal) : progressLines(terminal);
  const startedAt = performance.now();
  let [stage, updatedAt] = [first, startedAt];
  const repeat = (heartbeat?: Heartbeat): void => {
    const now = performance.now();
    if (now - updatedAt < REPEAT_AFTER_MILLIS[terminal.isWatched ? 'bar' : 'lines']) return;
    shown.update({
      ...(heartbeat === undefined ? stage : withPosition(stage, heartbeat)),
      wallMillis: now - startedAt,
    });
  };
  // The timer serves runs in other threads, and the heartbeat those in this one.
  const timer = setInterval(repeat, REPEAT_AFTER_MILLIS.bar).unref();
  const stopListening = listenToHeartbeat(repeat);
  const stopAnnouncing = listenToPreparations((text) => shown.print(printable(text)));
  return {
    update(progress) {
      [stage, updatedAt] = [stageOf(progress), performance.now()];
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

/** Appears with the first update. Leaves the modes of the terminal alone, because a signal may end the process. */
function progressBar(terminal: Terminal): ProgressDisplay<TimedStage> {
  const bar = new SingleBar({
    stream: terminal.errors,
    format: '  {bar} {percentage}%  {done}  {found}  {left}',
    barsize: Math.max(6, Math.min(30, (terminal.errors.columns ?? 80) - 74)),
    barCompleteChar: '#',
    barIncompleteChar: '.',
    clearOnComplete: true,
    // Cuts long lines.
    linewrap: true,
    fps: 10,
    stopOnComplete: false,
    gracefulExit: false,
  });
  let isStarted = false;
  return {
    update(stage) {
      const { fraction = 0, done, found = '', wallMillis } = stage;
      const value = Math.floor(fraction * 1_000);
      const texts = { done, found, left: timeLeft(fraction, wallMillis) };
      if (isStarted) bar.update(value, texts);
      else bar.start(1_000, value, texts);
      isStarted = true;
    },
    print(text) {
      bar.stop();
      isStarted = false;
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
      const { done, found = [], wallMillis } = stage;
      if (wallMillis < nextLineAt) return;
      nextLineAt = wallMillis + LINE_EVERY_MILLIS;
      printError(terminal, [done, found, `${Math.round(wallMillis / 1_000)}s`].flat().join(', '));
    },
    print: (text) => printError(terminal, text),
    end() {},
  };
}

function fractionDone(progress: CampaignProgress, goal: ProgressGoal): number {
  const bySeeds = goal.seeds === undefined ? 0 : progress.seedsRun / goal.seeds;
  const byTime = goal.timeBudgetMillis === undefined ? 0 : progress.wallMillis / goal.timeBudgetMillis;
  return Math.min(1, Math.max(bySeeds, byTime));
}

function seedsOf(progress: CampaignProgress, goal: ProgressGoal): string {
  return goal.seeds === undefined
    ? counted(progress.seedsRun, 'seed')
    : `${grouped(progress.seedsRun)} of ${counted(goal.seeds, 'seed')}`;
}

function timeLeft(fraction: number, wallMillis: number): string {
  if (fraction <= 0 || fraction >= 1) return `${Math.round(wallMillis / 1_000)}s`;
  return `${Math.ceil((wallMillis * (1 - fraction)) / fraction / 1_000)}s left`;
}
