/** Command lines that users can copy from the output into a shell. */
import { isNamedSeed, type BrokenSeed, type SeedOptions } from '@barksim/fuzzer';
import { formatDuration, NO_FAULTS, type Failure } from '@barksim/sim-core';
import { quoted } from './shell-words.ts';
import type { Terminal } from './terminal.ts';

export function runLine(terminal: Terminal, scenario: string, seed: string, options: SeedOptions): string {
  return scenarioLine(terminal, 'run', scenario, ['--seed', seed, ...wordsOf(options)]);
}

/** Returns the command that reproduces the error from a seed that couldn't run. */
export function brokenSeedLine(terminal: Terminal, scenario: string, broken: BrokenSeed, options: SeedOptions): string {
  const { seed, isEndless, isTimedOut, needsStrict } = broken;
  // Use `fuzz` for out-of-memory errors, because barksim can only recover from them in a worker thread.
  if (isEndless !== true || isTimedOut === true)
    return runLine(terminal, scenario, seed, needsStrict ? { ...options, strict: true } : options);
  return fuzzLine(terminal, scenario, seed, options);
}

/**
 * Returns the command that reproduces a failing seed. With `--only-harm`, that is `fuzz` rather than `run`, because the
 * failure may come from a variant of the seed's run that the fuzzer generated.
 */
export function failingSeedLine(terminal: Terminal, scenario: string, seed: string, options: SeedOptions): string {
  return (options.onlyHarm === true ? fuzzLine : runLine)(terminal, scenario, seed, options);
}

export function fuzzLine(terminal: Terminal, scenario: string, seed: string, options: SeedOptions): string {
  // Every campaign starts with the named seeds, such as the run without faults.
  const seeds = seed === NO_FAULTS || isNamedSeed(seed) ? '1' : `${seed}..${seed}`;
  return scenarioLine(terminal, 'fuzz', scenario, ['--seeds', seeds, ...wordsOf(options)]);
}

function scenarioLine(terminal: Terminal, command: string, scenario: string, options: readonly string[]): string {
  return commandLine(terminal, [command, ...(terminal.namedScenario?.words ?? [scenario]), ...options]);
}

function wordsOf({ untilMicros, bug, liveness, onlyHarm, strict }: SeedOptions): string[] {
  return [
    ...(untilMicros === undefined ? [] : ['--until', formatDuration(untilMicros)]),
    ...(bug === undefined ? [] : ['--bug', bug]),
    ...(liveness === true ? ['--liveness'] : []),
    ...(onlyHarm === true ? ['--only-harm'] : []),
    ...(strict === true ? ['--strict'] : []),
  ];
}

export function replayLine(terminal: Terminal, file: string): string {
  return fileLine(terminal, 'replay', file);
}

export function shrinkLine(terminal: Terminal, file: string): string {
  return fileLine(terminal, 'shrink', file);
}

/** Suggests a larger shrinking budget. Returns undefined if the previous budget wasn't exhausted. */
export function largerBudgetFor({ foundIn }: Failure): number | undefined {
  return foundIn?.maxEvents === undefined ? undefined : 4 * foundIn.maxEvents;
}

/** Returns a line that says how to shrink further, if shrinking ended early. `file` is the unshrunk failure file. */
export function shrinkFurtherLines(terminal: Terminal, file: string, shrunk: Failure): string[] {
  const maxEvents = largerBudgetFor(shrunk);
  if (maxEvents === undefined && shrunk.foundIn?.isInterrupted !== true) return [];
  const budget = maxEvents === undefined ? '' : ` --max-events ${maxEvents}`;
  return [`${terminal.style.strong('Shrink further:')} ${shrinkLine(terminal, file)}${budget}`];
}

/** Builds a command that reads a failure file. */
function fileLine(terminal: Terminal, command: string, file: string): string {
  const named = terminal.namedScenario;
  return commandLine(terminal, [command, file, ...(named === undefined ? [] : [named.option, ...named.words])]);
}

function commandLine({ commandName }: Terminal, words: readonly string[]): string {
  return [commandName, ...words.map((word) => quoted(word))].join(' ');
}
