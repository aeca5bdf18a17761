/**
 * Runs a debug session over an input stream and an output stream.
 *
 * - On a terminal, it provides line editing and completion, and an empty line repeats the last navigation command.
 * - When reading from a script, it echoes the commands, so that the output is a transcript.
 */
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { callFromEventLoop } from '@barksim/sim-core';
import { describeProgress } from '../lines/line-debugger.ts';
import { DebugSession, type CommandAnswer } from '../session/debug-session.ts';
import { CLEAR_LINE, withOpeningProgress } from '../session/opening-progress.ts';
import type { DebugTarget } from '../target.ts';

export interface DebugSessionOptions {
  readonly target: DebugTarget;
  readonly input: Readable & { readonly isTTY?: boolean };
  readonly output: Writable & { readonly isTTY?: boolean; readonly columns?: number };
  /** Whether to print colors. The session does not check NO_COLOR. */
  readonly hasColor: boolean;
}

const DEFAULT_WIDTH = 120;
const MIN_WIDTH = 60;
const EXIT_INVALID_COMMAND = 2;

/** Resolves to the exit status: 0, or 2 if a script has an invalid command. */
export async function startDebugSession(options: DebugSessionOptions): Promise<number> {
  const { target, input, output, hasColor } = options;
  const isTerminal = input.isTTY === true && output.isTTY === true;
  const width = isTerminal && output.columns ? Math.max(MIN_WIDTH, output.columns) : DEFAULT_WIDTH;
  const open = () => {
    const opened = new DebugSession(target, hasColor, () => width);
    return { session: opened, greeting: opened.open() };
  };
  const { session, greeting } = isTerminal ? withOpeningProgress(output, open) : open();
  print(output, greeting);
  try {
    return await (isTerminal ? runInteractively : runScript)(session, input, output);
  } finally {
    await session.lines.close();
  }
}

async function runInteractively(session: DebugSession, input: Readable, output: Writable): Promise<number> {
  const editor = createInterface({
    input,
    output,
    terminal: true,
    historySize: 1000,
    removeHistoryDuplicates: true,
    completer: (line: string) => session.complete(line),
  });
  // The iterator queues the commands that are typed while another one is running.
  const typed = editor[Symbol.asyncIterator]();
  let isBusy = false;
  let isClosed = false;
  session.lines.onProgress = (progress) => output.write(`${CLEAR_LINE}${describeProgress(progress)}`);
  editor.on('SIGINT', () => (isBusy ? session.lines.cancel() : editor.close()));
  editor.on('close', () => {
    isClosed = true;
    session.lines.cancel();
  });
  const show = async (answer: CommandAnswer | Promise<CommandAnswer>): Promise<void> => {
    isBusy = true;
    const { lines } = await answer;
    isBusy = false;
    output.write(CLEAR_LINE);
    print(output, lines);
    editor.setPrompt(session.prompt());
    if (!isClosed) editor.prompt(true);
  };
  try {
    await show(session.enterHandler() ?? { lines: [] });
    for await (const line of typed) {
      const answer = await callFromEventLoop(() => (line.trim() === '' ? session.repeat() : session.execute(line)));
      if (answer.isEnd) break;
      await show(answer.later ?? answer);
    }
  } finally {
    editor.close();
  }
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
