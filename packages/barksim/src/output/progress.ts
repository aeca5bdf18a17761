/**
 * Shows progress on standard error: a bar in a terminal, otherwise a line every 10 seconds. Work of less than 2 seconds
 * prints no lines.
 */
import { performance } from 'node:perf_hooks';
import { SingleBar } from 'cli-progress';
import type { SearchProgress } from '@barksim/explorer';
import type { DecisionProgress } from '@barksim/debugger';
import type { CampaignProgress, ShrinkProgress } from '@barksim/fuzzer';
import { counted, grouped, rate } from './numbers.ts';
import { printError, type Terminal } from './terminal.ts';

const FIRST_LINE_AFTER_MILLIS = 2_000;
const LINE_EVERY_MILLIS = 10_000;

/** The limits of a campaign. Progress is relative to the one that is closer. */
export interface ProgressGoal {
  readonly seeds: number | undefined;
  readonly timeBudgetMillis: number | undefined;
}

export interface ProgressDisplay<Progress> {
  update(progress: Progress): void;
  /** Removes the bar before the results are printed. */
  end(): void;
}

interface Stage {
  /** From 0 to 1. */
  readonly fraction: number;
  readonly done: string;
  readonly found: string;
  /** Missing for work that has no rate. */
  readonly events?: number;
  /** The unit of the rate. Default: events. */
  readonly unit?: string;
  readonly wallMillis: number;
}

export function createProgress(terminal: Terminal, goal: ProgressGoal): ProgressDisplay<CampaignProgress> {
  return display(terminal, (progress) => ({
    ...progress,
    fraction: fractionDone(progress, goal),
    done: seedsOf(progress, goal),
    found: counted(progress.failures, 'failure'),
  }));
}

export function createShrinkProgress(terminal: Terminal): ProgressDisplay<ShrinkProgress> {
  const startedAt = performance.now();
  return display(terminal, ({ smallestEvents, runs, events, maxEvents }) => ({
    fraction: Math.min(1, events / maxEvents),
    done: `shrinking: ${counted(smallestEvents, 'event')}`,
    found: counted(runs, 'run'),
    events,
    wallMillis: performance.now() - startedAt,
  }));
}

export function createSearchProgress(
  terminal: Terminal,
  maxStates: number,
): ProgressDisplay<SearchProgress & { readonly wallMillis: number }> {
  return display(terminal, ({ states, searched, depth, wallMillis }) => ({
    fraction: Math.min(1, Math.max(states / maxStates, searched / states)),
    done: counted(states, 'state'),
    found: `event ${depth}`,
    events: states,
    unit: 'states',
    wallMillis,
  }));
}

/** Most searches for a decision need fewer runs. */
const USUAL_FORKS = 600;

export function createDecisionProgress(terminal: Terminal): ProgressDisplay<DecisionProgress> {
  const startedAt = performance.now();
  return display(terminal, ({ forks, events }) => ({
    fraction: Math.min(1, forks / USUAL_FORKS),
    done: 'explaining',
    found: counted(forks, 'run'),
    events,
    wallMillis: performance.now() - startedAt,
  }));
}

/** The step that begins, of the work on a page. */
export interface PageProgress {
  /** Such as `Smallest run`. */
  readonly run: string;
  readonly step: string;
}

export function createPageProgress(terminal: Terminal, steps: number): ProgressDisplay<PageProgress> {
  const startedAt = performance.now();
  let begun = 0;
  return display(terminal, ({ run, step }) => {
    begun += 1;
    return {
      fraction: (begun - 1) / steps,
      done: `writing the page: ${run.toLowerCase()}`,
      found: step,
      wallMillis: performance.now() - startedAt,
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

function display<Progress>(terminal: Terminal, stageOf: (progress: Progress) => Stage): ProgressDisplay<Progress> {
  const shown = terminal.isWatched ? progressBar(terminal) : progressLines(terminal);
  return { update: (progress) => shown.update(stageOf(progress)), end: () => shown.end() };
}

function progressBar(terminal: Terminal): ProgressDisplay<Stage> {
  const bar = new SingleBar({
    stream: terminal.errors,
    format: '  {bar} {percentage}%  {done}  {found}  {rate}  {left}',
    barsize: Math.max(6, Math.min(30, (terminal.errors.columns ?? 80) - 74)),
    barCompleteChar: '#',
    barIncompleteChar: '.',
    hideCursor: true,
    clearOnComplete: true,
    linewrap: false,
    fps: 10,
    stopOnComplete: false,
    gracefulExit: false,
  });
  bar.start(1_000, 0, { done: '', found: '', rate: '', left: '' });
  return {
    update(stage) {
      const { fraction, done, found, wallMillis } = stage;
      bar.update(Math.floor(fraction * 1_000), {
        done,
        found,
        rate: rateOf(stage) ?? '',
        left: timeLeft(fraction, wallMillis),
      });
    },
    end() {
      bar.stop();
    },
  };
}

function progressLines(terminal: Terminal): ProgressDisplay<Stage> {
  let nextLineAt = FIRST_LINE_AFTER_MILLIS;
  return {
    update(stage) {
      const { done, found, wallMillis } = stage;
      if (wallMillis < nextLineAt) return;
      nextLineAt = wallMillis + LINE_EVERY_MILLIS;
      printError(terminal, [done, found, rateOf(stage) ?? [], `${Math.round(wallMillis / 1_000)}s`].flat().join(', '));
    },
    end() {},
  };
}

function rateOf({ events, unit = 'events', wallMillis }: Stage): string | undefined {
  return events === undefined ? undefined : `${rate((1_000 * events) / wallMillis)} ${unit}/s`;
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
  if (fraction <= 0 || fraction >= 1) return '';
  return `${Math.ceil((wallMillis * (1 - fraction)) / fraction / 1_000)}s left`;
}
