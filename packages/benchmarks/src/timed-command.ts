/** Runs the CLI from any barksim checkout and measures its CPU time. */
import { execFile, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

// These paths go through `dist` so that they also work in tests, which import this file from `src`.
const PRINT_PROCESSOR_TIME = new URL('../dist/print-processor-time.js', import.meta.url).href;
const LIMIT_PROCESSOR_TIME = new URL('../dist/limit-processor-time.js', import.meta.url).href;
const OUTPUT = { encoding: 'utf8', maxBuffer: 2 ** 28 } as const;

export interface TimedCommand {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The CPU time of the whole command, including its threads and child processes. */
  readonly processorSeconds: number;
}

/** Runs and times a barksim command. `checkout` is the root of a built checkout. */
export function runTimed(
  checkout: string,
  args: readonly string[],
  options: { readonly cwd: string; readonly env?: NodeJS.ProcessEnv },
): TimedCommand {
  return readTime(spawnSync(process.execPath, nodeArguments(checkout, args), { ...options, ...OUTPUT }));
}

/** Like `runTimed`, but asynchronous. Interrupts the command after `limitSeconds` of CPU time. */
export function runLimited(
  checkout: string,
  args: readonly string[],
  { cwd, limitSeconds }: { readonly cwd: string; readonly limitSeconds: number },
): Promise<TimedCommand> {
  const limited = ['--import', `${LIMIT_PROCESSOR_TIME}?seconds=${limitSeconds}`, ...nodeArguments(checkout, args)];
  return new Promise((resolve) => {
    const child = execFile(process.execPath, limited, { cwd, ...OUTPUT }, (_error, stdout, stderr) => {
      const command = readTime({ status: child.exitCode, stdout, stderr });
      // A process killed by the signal doesn't print its time.
      resolve(child.signalCode === 'SIGTERM' ? { ...command, processorSeconds: limitSeconds } : command);
    });
  });
}

function nodeArguments(checkout: string, args: readonly string[]): string[] {
  const folder = path.resolve(checkout, 'packages', 'barksim');
  const { bin } = JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8')) as {
    bin: { barksim: string };
  };
  return ['--import', PRINT_PROCESSOR_TIME, path.join(folder, bin.barksim), ...args];
}

function readTime({ status, stdout, stderr }: Omit<TimedCommand, 'processorSeconds'>): TimedCommand {
  const lines = stderr.split('\n');
  const micros = /^\d+$/.test(lines.at(-1)!) ? Number(lines.pop()) : NaN;
  return { status, stdout, stderr: lines.join('\n'), processorSeconds: micros / 1e6 };
}
