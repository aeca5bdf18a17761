/** Runs commands in a debug session. */
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { callFromEventLoop } from '@barksim/sim-core';
import { startDebugSession, type DebugTarget } from '../../src/index.ts';

export interface ScriptResult {
  readonly status: number;
  readonly transcript: string;
}

export async function runScript(
  target: DebugTarget,
  commands: readonly string[],
  hasColor = false,
): Promise<ScriptResult> {
  const output = new PassThrough();
  const transcript = text(output);
  const input = Readable.from(commands.map((command) => `${command}\n`));
  const status = await callFromEventLoop(() => startDebugSession({ target, input, output, hasColor }));
  output.end();
  return { status, transcript: await transcript };
}

/** Runs commands from the start of the run. Returns the output of the last one. */
export async function answerTo(target: DebugTarget, ...commands: readonly string[]): Promise<string> {
  const { transcript } = await runScript(target, ['goto start', ...commands]);
  const last = transcript.lastIndexOf(`) ${commands.at(-1)}\n`);
  return transcript.slice(transcript.indexOf('\n', last) + 1).trimEnd();
}
