/**
 * The streams of the command line. Results go to standard output, everything else to standard error. Neither
 * gets a private value.
 */
import { createPalette, printable, type Style } from '@barksim/debugger';
import { maskPrivateValues } from '@barksim/wire';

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
  /** Whether standard output may have colors. */
  readonly hasColor: boolean;
  /** Whether standard error can show a progress bar: a terminal outside of CI. */
  readonly isWatched: boolean;
  /** Whether a program can read single keys, and place text anywhere on the screen. */
  readonly hasScreen: boolean;
  /** The file that GitHub Actions shows as the job summary. */
  readonly summaryFile: string | undefined;
  /** The command that started this program, for command lines that users can copy. */
  readonly commandName: string;
  /** The scenario file or the programs that those command lines must name, because the project does not have them. */
  readonly namedScenario?: { readonly option: '--scenario' | '--programs'; readonly words: readonly string[] };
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
  // A separate write: Node.js does not report a partial write to a full disk, but the next write fails.
  terminal.output.write('\n');
}

export function printJson(terminal: Terminal, result: object): void {
  print(terminal, JSON.stringify(result));
}

export function printError(terminal: Terminal, text: string): void {
  terminal.errors.write(`${maskPrivateValues(text)}\n`);
}

/** The message of an error may quote the output of a program, in lines that start with `  | `. */
export function splitAtQuotes(message: string): string[] {
  return message.split(/\n(?= {2}\| )/);
}

/** Prints the message of an error. */
export function printProblem(terminal: Terminal, message: string): void {
  const lines = splitAtQuotes(message).map(printable);
  printError(terminal, `barksim: ${lines.join('\n')}`);
}

/** Prints an unexpected error, with its stack trace. Returns the error as text. */
export function printHarnessError(terminal: Terminal, what: string, error: unknown): string {
  const message = String(error);
  printProblem(terminal, `${what}: ${message}`);
  const frames =
    error instanceof Error
      ? (error.stack ?? '')
          .split('\n')
          .filter((line) => /^\s+at /.test(line))
          .map(printable)
      : [];
  if (frames.length > 0) printError(terminal, terminal.errorStyle.faint(frames.join('\n')));
  return message;
}

/** NO_COLOR overrides FORCE_COLOR (https://no-color.org), which overrides the type of the stream. */
function hasColor(stream: NodeJS.WriteStream, env: NodeJS.ProcessEnv): boolean {
  if (isSet(env['NO_COLOR'])) return false;
  if (isSet(env['FORCE_COLOR']) && env['FORCE_COLOR'] !== '0') return true;
  return stream.isTTY === true && env['TERM'] !== 'dumb';
}

function isSet(value: string | undefined): boolean {
  return value !== undefined && value !== '';
}
