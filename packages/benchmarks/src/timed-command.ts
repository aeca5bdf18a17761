/** Runs the command line of any checkout of barksim, and measures its processor time. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

const PRINT_PROCESSOR_TIME = new URL('print-processor-time.js', import.meta.url).href;

export interface TimedCommand {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** Of all threads, from the start of Node.js to its exit. */
  readonly processorSeconds: number;
}

/** `checkout` is the root of a built checkout. */
export function runTimed(
  checkout: string,
  args: readonly string[],
  options: { readonly cwd: string; readonly env?: NodeJS.ProcessEnv },
): TimedCommand {
  const folder = path.resolve(checkout, 'packages', 'barksim');
  const { bin } = JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8')) as {
    bin: { barksim: string };
  };
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', PRINT_PROCESSOR_TIME, path.join(folder, bin.barksim), ...args],
    { ...options, encoding: 'utf8', maxBuffer: 2 ** 28 },
  );
  const lines = stderr.split('\n');
  const micros = /^\d+$/.test(lines.at(-1)!) ? Number(lines.pop()) : NaN;
  return { status, stdout, stderr: lines.join('\n'), processorSeconds: micros / 1e6 };
}
