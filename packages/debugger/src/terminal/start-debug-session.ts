/**
 * Runs a debug session over an input stream and an output stream.
 *
 * - On a terminal, it provides line editing and completion, and an empty line repeats the last navigation command.
 * - When reading from a script, it echoes the commands, so that the output is a transcript.
 */
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { callFromEventLoop } from '@barksim/sim-core';
import { describeProgress, type LineDebugger } from '../lines/line-debugger.ts';
import type { CommandAnswer, DebugSession } from '../session/debug-session.ts';
import { CLEAR_LINE, withOpeningProgress } from '../session/opening-progress.ts';
import { openSession } from '../session/open-session.ts';
import type { DebugTarget } from '../target.ts';

export interface DebugSessionOptions {
  readonly target: DebugTarget;
  readonly input: Readable;
  readonly output: Writable;
  /** Whether to print colors. The session does not check NO_COLOR. */
  readonly hasColor: boolean;
}

const DEFAULT_WIDTH = 120;
const EXIT_INVALID_COMMAND = 2;

/** Resolves to the exit status: 0, or 2 if a script has an invalid command. */
export async function startDebugSession(options: DebugSessionOptions): Promise<number> {
  const { target, input, output, hasColor } = options;
  const isTerminal = isTty(input) && isTty(output);
  const width = isTerminal ? terminalWidth(output) : DEFAULT_WIDTH;
  const open = () => {
    const opened = openSession(target, hasColor, () => width);
    return { ...opened, greeting: opened.session.open(target) };
  };
  const { session, lines, greeting } = isTerminal ? withOpeningProgress(output, open) : open();
  print(output, greeting);
  try {
    return isTerminal ? await runInteractively(session, lines, input, output) : await runScript(session, input, output);
  } finally {
    await lines.close();
  }
}

async function runInteractively(
  session: DebugSession,
  lineDebugger: LineDebugger,
  input: Readable,
  output: Writable,
): Promise<number> {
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
  /** Commands typed while an async command is running. Undefined if none is running. */
  let waiting: string[] | undefined;
  let isClosed = false;
  lineDebugger.onProgress = (progress) => output.write(`${CLEAR_LINE}${describeProgress(progress)}`);
  lines.on('SIGINT', () => (waiting === undefined ? lines.close() : lineDebugger.cancel()));
  const show = (answer: CommandAnswer): void => {
    print(output, answer.lines);
    if (answer.isEnd) lines.close();
    if (isClosed) return;
    lines.setPrompt(session.prompt());
    lines.prompt(true);
  };
  await new Promise<void>((resolve, reject) => {
    const fail = (error: unknown): void => {
      reject(error as Error);
      lines.close();
    };
    const showLater = (answer: CommandAnswer): void => {
      const typed = waiting!;
      waiting = undefined;
      output.write(CLEAR_LINE);
      show(answer);
      for (const line of typed) execute(line);
    };
    const waitFor = (later: Promise<CommandAnswer>): void => {
      waiting = [];
      later.then((answer) => callFromEventLoop(() => showLater(answer))).catch(fail);
    };
    const execute = (line: string): void => {
      if (isClosed) return;
      if (waiting !== undefined) return void waiting.push(line);
      try {
        const answer = line.trim() === '' ? session.repeat() : session.execute(line);
        if (answer.later === undefined) return show(answer);
        waitFor(answer.later);
      } catch (error) {
        fail(error);
      }
    };
    lines.on('close', () => {
      isClosed = true;
      resolve();
    });
    // Avoid `for await`, which would execute the commands in microtasks (see `callFromEventLoop`).
    lines.on('line', execute);
    const entering = session.enterHandler();
    if (entering !== undefined) waitFor(entering);
  });
  return 0;
}

async function runScript(session: DebugSession, input: Readable, output: Writable): Promise<number> {
  let status = 0;
  print(output, (await session.enterHandler())?.lines ?? []);
  const lines = createInterface({ input, terminal: false, crlfDelay: Infinity });
  // Stop if the output is closed, as with a broken pipe.
  output.once('error', () => lines.close());
  for await (const line of lines) {
    if (line.trim() === '') continue;
    print(output, [session.prompt() + line]);
    const first = await callFromEventLoop(() => session.execute(line));
    const answer = (await first.later) ?? first;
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
