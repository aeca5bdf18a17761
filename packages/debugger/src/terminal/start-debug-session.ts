/**
 * Runs a debug session on two streams.
 *
 * - On a terminal, it has line editing and completion, and an empty line repeats the last navigation command.
 * - From a script, it also prints the commands, so that the output is a transcript.
 */
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { callFromEventLoop } from '@barksim/sim-core';
import type { DebugSession } from '../session/debug-session.ts';
import { openSession } from '../session/open-session.ts';
import type { DebugTarget } from '../target.ts';

export interface DebugSessionOptions {
  readonly target: DebugTarget;
  readonly input: Readable;
  readonly output: Writable;
  /** Whether to print colors. The session does not check NO_COLOR. */
  readonly hasColor: boolean;
  /** Default: whether both streams are terminals. */
  readonly isTerminal?: boolean;
  /** Maximum number of characters in a line. Default: the width of the terminal, or 120. */
  readonly width?: number;
}

const DEFAULT_WIDTH = 120;
const EXIT_INVALID_COMMAND = 2;

/** Resolves to the exit status: 0, or 2 if a script has an invalid command. */
export async function startDebugSession(options: DebugSessionOptions): Promise<number> {
  const { target, input, output, hasColor } = options;
  const isTerminal = options.isTerminal ?? (isTty(input) && isTty(output));
  const width = options.width ?? (isTerminal ? terminalWidth(output) : DEFAULT_WIDTH);
  const { session } = openSession(target, hasColor, () => width);
  print(output, session.greet(target));
  return isTerminal ? await runInteractively(session, input, output) : await runScript(session, input, output);
}

async function runInteractively(session: DebugSession, input: Readable, output: Writable): Promise<number> {
  const lines = createInterface({
    input,
    output,
    terminal: true,
    historySize: 1000,
    removeHistoryDuplicates: true,
    completer: (line: string) => session.complete(line),
  });
  lines.setPrompt(session.prompt());
  lines.prompt();
  const execute = (line: string): void => {
    const answer = line.trim() === '' ? session.repeat() : session.execute(line);
    print(output, answer.lines);
    if (answer.isEnd) {
      lines.close();
      return;
    }
    lines.setPrompt(session.prompt());
    lines.prompt();
  };
  await new Promise<void>((resolve, reject) => {
    lines.on('close', resolve);
    // Without `for await`, which would execute the commands in promise reactions (`callFromEventLoop`).
    lines.on('line', (line) => {
      try {
        execute(line);
      } catch (error) {
        reject(error as Error);
        lines.close();
      }
    });
  });
  return 0;
}

async function runScript(session: DebugSession, input: Readable, output: Writable): Promise<number> {
  let status = 0;
  const lines = createInterface({ input, terminal: false, crlfDelay: Infinity });
  // The reader has closed the output.
  output.once('error', () => lines.close());
  for await (const line of lines) {
    if (line.trim() === '') continue;
    print(output, [session.prompt() + line]);
    const answer = await callFromEventLoop(() => session.execute(line));
    print(output, answer.lines);
    if (answer.isInvalid) status = EXIT_INVALID_COMMAND;
    if (answer.isEnd) break;
  }
  lines.close();
  return status;
}

function print(output: Writable, lines: readonly string[]): void {
  if (lines.length > 0) output.write(`${lines.join('\n')}\n`);
}

function isTty(stream: Readable | Writable): boolean {
  return (stream as { isTTY?: boolean }).isTTY === true;
}

function terminalWidth(output: Writable): number {
  const { columns = 0 } = output as { columns?: number };
  return columns === 0 ? DEFAULT_WIDTH : Math.max(60, columns);
}
