/** Command lines that users can copy from the output into a shell. */
import { printable } from '@barksim/debugger';
import type { BrokenSeed, SeedOptions } from '@barksim/fuzzer';
import { formatDuration, NO_FAULTS } from '@barksim/sim-core';
import type { Terminal } from './terminal.ts';

export function runLine(terminal: Terminal, scenario: string, seed: string, options: SeedOptions): string {
  return withOptions(
    [terminal.commandName, 'run', quoted(terminal.namedScenario ?? scenario), '--seed', quoted(seed)],
    options,
  );
}

/** Returns the command that shows again why a seed cannot run. */
export function brokenSeedLine(terminal: Terminal, scenario: string, broken: BrokenSeed, options: SeedOptions): string {
  if (broken.isEndless === true) return endlessSeedLine(terminal, scenario, broken.seed, options);
  return runLine(terminal, scenario, broken.seed, broken.needsStrict === true ? { ...options, strict: true } : options);
}

/** Runs only this seed, and stops it after 5 seconds. */
export function endlessSeedLine(terminal: Terminal, scenario: string, seed: string, options: SeedOptions): string {
  return withOptions(
    [
      terminal.commandName,
      'fuzz',
      quoted(terminal.namedScenario ?? scenario),
      '--seeds',
      // Every campaign starts with the run without faults.
      seed === NO_FAULTS ? '1' : `${seed}..${seed}`,
      '--seed-time',
      '5s',
    ],
    options,
  );
}

function withOptions(parts: string[], options: SeedOptions): string {
  if (options.untilMicros !== undefined) parts.push('--until', formatDuration(options.untilMicros));
  if (options.bug !== undefined) parts.push('--bug', quoted(options.bug));
  if (options.liveness === true) parts.push('--liveness');
  if (options.strict === true) parts.push('--strict');
  return parts.join(' ');
}

export function debugLine(terminal: Terminal, scenario: string, seed: string, options: SeedOptions): string {
  return withOptions(
    [terminal.commandName, 'debug', quoted(terminal.namedScenario ?? scenario), '--seed', quoted(seed)],
    {
      ...options,
      strict: false,
    },
  );
}

export function replayLine(terminal: Terminal, file: string): string {
  return fileLine(terminal, 'replay', file);
}

/** A command that reads a failure file. */
export function fileLine(terminal: Terminal, command: string, file: string): string {
  const { commandName, namedScenario } = terminal;
  const option = namedScenario === undefined ? '' : ` --scenario ${quoted(namedScenario)}`;
  return `${commandName} ${command} ${quoted(file)}${option}`;
}

export function quoted(word: string): string {
  // Shells interpret escape codes of control characters only in $'...'.
  if (printable(word) !== word) return `$'${printable(word.replaceAll(/['\\]/g, String.raw`\$&`))}'`;
  return /^[A-Za-z0-9_./:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
}
