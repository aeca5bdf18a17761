// @ts-check
/**
 * Prints the slowest test files, and how much of its budget the tier has used. With `BARKSIM_SAVE_DURATIONS=1`, it also
 * saves the durations. It never fails a run, because a busy machine would then fail correct code.
 */
import { BUDGETS, CURRENT_TIER, pathOf, saveDurations, totalOf } from './durations.mjs';

/** @import { TestModule } from 'vitest/node' */

const SHOWN_FILES = 10;
const SAMPLE_INTERVAL_MILLIS = 5_000;

export class DurationReporter {
  /** @type {number[]} */
  #unitSamples = [];
  #lastSampleMillis = -Infinity;

  /** The speed of a shared machine varies, so the samples are spread over the run. */
  onTestModuleEnd() {
    if (performance.now() - this.#lastSampleMillis < SAMPLE_INTERVAL_MILLIS) return;
    this.#unitSamples.push(measureUnitMillis());
    this.#lastSampleMillis = performance.now();
  }

  /** @param {readonly TestModule[]} modules */
  onTestRunEnd(modules) {
    const samples = this.#unitSamples.toSorted((one, other) => one - other);
    const unitMillis = samples[Math.floor(samples.length / 2)];
    if (unitMillis === undefined) return;
    const files = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return [pathOf(module), Math.round((collectDuration + duration) / unitMillis)];
    });
    const measured = Object.fromEntries(files);
    console.log(describeDurations(measured, unitMillis, BUDGETS[CURRENT_TIER]));
    if (process.env['BARKSIM_SAVE_DURATIONS'] === '1') saveDurations(CURRENT_TIER, measured);
  }
}

/** Defines the reference unit. It sorts a typed array, which needs neither warming up nor the garbage collector. */
function measureUnitMillis() {
  const numbers = new Int32Array(500_000).map((_, index) => Math.imul(index, index + 2_654_435_761));
  const before = process.cpuUsage();
  numbers.sort();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

/**
 * @param {import('./durations.mjs').Durations} measured
 * @param {number} unitMillis
 * @param {number} budget
 */
export function describeDurations(measured, unitMillis, budget) {
  const slowest = Object.entries(measured)
    .sort(([, one], [, other]) => other - one)
    .slice(0, SHOWN_FILES);
  const rows = slowest.map(([file, units]) => `${((units * unitMillis) / 1_000).toFixed(1).padStart(7)} s  ${file}`);
  const total = totalOf(measured);
  const lines = [
    'Slowest files:',
    ...rows,
    `These tests took ${total} units of ${unitMillis.toFixed(0)} ms. Their tier has a budget of ${budget}.`,
  ];
  if (total > budget) lines.push('That is over budget. Unless the machine was busy, see "Budgets" in CONTRIBUTING.md.');
  return lines.join('\n');
}
