/**
 * The CLI's input and output streams. Results go to standard output and everything else to standard error. Private
 * values are masked in both.
 */
import path from 'node:path';
import { createPalette, printable, type Style } from '@barksim/debugger';
import type { ConfiguredBy } from '@barksim/sim-core';
import { maskPrivateValues } from '@barksim/wire';
import { quoted } from './shell-words.ts';

const DEFAULT_WIDTH = 100;
const MIN_WIDTH = 60;
const MAX_WIDTH = 140;

export interface Terminal {
  readonly input: NodeJS.ReadStream;
  readonly output: NodeJS.WriteStream;
  readonly errors: NodeJS.WriteStream;
  /** Maximum number of characters in a line of output. */
  readonly width: number;
  readonly style: Style;
  readonly errorStyle: Style;
  /** Whether to use color on standard output. */
  readonly hasColor: boolean;
  /** Whether standard error can show a progress bar, which requires a terminal outside CI. */
  readonly isWatched: boolean;
  /** Whether the terminal supports a full-screen interface with single-key input. */
  readonly hasScreen: boolean;
  /** The file that GitHub Actions shows as the job summary. */
  readonly summaryFile: string | undefined;
  /** The command that started this program, for command lines that users can copy. */
  readonly commandName: string;
  /** The option that loaded files from outside the project. Commands printed for the user to copy must repeat it. */
  readonly namedScenario?: { readonly option: '--scenario' | '--programs'; readonly words: readonly string[] };
  /** How the user can change the command's scenario. Default: `file`. */
  readonly configuredBy?: ConfiguredBy;
}

export function createTerminal(
  streams: Pick<NodeJS.Process, 'stdin' | 'stdout' | 'stderr'>,
  env: NodeJS.ProcessEnv,
  commandName: string,
): Terminal {
  const { stdin, stdout, stderr } = streams;
  const isContinuousIntegration = isSet(env['CI']);
  return {
    input: stdin,
    output: stdout,
    errors: stderr,
    width: Math.min(MAX_WIDTH, Math.max(MIN_WIDTH, stdout.columns ?? DEFAULT_WIDTH)),
    style: createPalette(hasColor(stdout, env)),
    errorStyle: createPalette(hasColor(stderr, env)),
    hasColor: hasColor(stdout, env),
    isWatched: stderr.isTTY === true && !isContinuousIntegration && env['TERM'] !== 'dumb',
    hasScreen: stdin.isTTY === true && stdout.isTTY === true && env['TERM'] !== 'dumb',
    summaryFile: env['GITHUB_STEP_SUMMARY'] || undefined,
    commandName,
  };
}

export function print(terminal: Terminal, text: string): void {
  terminal.output.write(maskPrivateValues(text));
  // Write the newline separately. Node.js doesn't report a partial write to a full disk, but the next write fails.
  terminal.output.write('\n');
}

export function printJson(terminal: Terminal, result: object): void {
  print(terminal, JSON.stringify(result));
}

export function printError(terminal: Terminal, text: string): void {
  terminal.errors.write(`${maskPrivateValues(text)}\n`);
}

/** Splits an error message before each line of quoted program output. Those lines start with `  | `. */
export function splitAtQuotes(message: string): string[] {
  return message.split(/\n(?= {2}\| )/);
}

/** Prints an error message with the `barksim:` prefix, escaping control characters. */
export function printProblem(terminal: Terminal, message: string): void {
  const lines = splitAtQuotes(message).map(printable);
  printError(terminal, `barksim: ${lines.join('\n')}`);
}

/** Prints an unexpected error, with its stack trace. Returns the error as text. */
export function printHarnessError(terminal: Terminal, what: string, error: unknown): string {
  const message = String(error);
  printProblem(terminal, `${what}: ${message}`);
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const frames = stack
    .split('\n')
    .filter((line) => /^\s+at /.test(line))
    .map(printable);
  if (frames.length > 0) printError(terminal, terminal.errorStyle.faint(frames.join('\n')));
  return message;
}

/** Whether to use color. NO_COLOR (https://no-color.org) overrides FORCE_COLOR, which overrides TTY detection. */
function hasColor(stream: NodeJS.WriteStream, env: NodeJS.ProcessEnv): boolean {
  if (isSet(env['NO_COLOR'])) return false;
  if (isSet(env['FORCE_COLOR']) && env['FORCE_COLOR'] !== '0') return true;
  return stream.isTTY === true && env['TERM'] !== 'dumb';
}

function isSet(value: string | undefined): boolean {
  return value !== undefined && value !== '';
}

/** How each package manager runs a project's own programs, by its name in `npm_config_user_agent`. */
const LAUNCHERS = new Map([
  ['npm', 'npx'],
  ['pnpm', 'pnpm exec'],
  ['yarn', 'yarn'],
  ['bun', 'bunx'],
]);

function findLauncher(env: NodeJS.ProcessEnv): string | undefined {
  const [manager = ''] = env['npm_config_user_agent']?.split('/') ?? [];
  return LAUNCHERS.get(manager);
}

/** Returns the command for one of the project's programs, using the package manager that started this process. */
export function localCommand(program: string): string {
  return `${findLauncher(process.env) ?? 'npx'} ${program}`;
}

/** Returns the command that the user should type to run barksim again. `started` is the script that is running. */
export function findCommandName(env: NodeJS.ProcessEnv, started = 'barksim'): string {
  if (env['npm_lifecycle_event'] === 'barksim') return 'npm run -s barksim --';
  const launcher = findLauncher(env);
  if (launcher !== undefined && started.split(path.sep).includes('node_modules')) return `${launcher} barksim`;
  if (path.basename(started) !== 'barksim') return `node ${quoted(path.relative(process.cwd(), started))}`;
  // A project's `node_modules/.bin` isn't on the shell's PATH.
  return path.basename(path.dirname(started)) === '.bin' ? 'npx barksim' : 'barksim';
}
