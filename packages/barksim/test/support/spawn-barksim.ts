/** Runs the bundled command line in its own process and its own directory. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

export const MAIN = fileURLToPath(new URL('../../bundle/main.js', import.meta.url));
export const ODD_MAIN = fileURLToPath(new URL('./odd-main.mjs', import.meta.url));

export interface Ended {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

let directory: string | undefined;

/** The directory in which the program runs. It is new for each test, so `beforeAll` cannot use it. */
export function workingDirectory(): string {
  if (directory !== undefined) return directory;
  const created = fs.mkdtempSync(path.join(os.tmpdir(), 'bark sim '));
  onTestFinished(() => {
    directory = undefined;
    fs.rmSync(created, { recursive: true, force: true });
  });
  directory = created;
  return created;
}

export interface SpawnOptions {
  readonly main?: string;
  /** The path of another Node.js. */
  readonly node?: string;
  /** Relative to the working directory of the test. Default: the same. */
  readonly directory?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
  readonly onStart?: (child: ChildProcess) => void;
  /** Called after each output, with all output so far. */
  readonly onOutput?: (child: ChildProcess, output: { stdout: string; stderr: string }) => void;
}

export function barksim(args: readonly string[], options: SpawnOptions = {}): Promise<Ended> {
  // These variables of the test process would change the output.
  const { NO_COLOR: _noColor, FORCE_COLOR: _forceColor, CI: _ci, npm_lifecycle_event: _script, ...env } = process.env;
  return new Promise((resolve, reject) => {
    const child = spawn(options.node ?? process.execPath, [options.main ?? MAIN, ...args], {
      cwd: path.join(workingDirectory(), options.directory ?? ''),
      env: { ...env, ...options.env },
    });
    const output = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].on('data', (chunk: Buffer) => {
        output[stream] += chunk.toString();
        options.onOutput?.(child, output);
      });
    }
    options.onStart?.(child);
    child.stdin.end(options.input ?? '');
    child.on('error', reject);
    child.on('close', (status, signal) => resolve({ status, signal, ...output }));
  });
}

/** Runs a shell script, for redirections. `$BARKSIM` is the program. */
export function inShell(
  script: string,
  cwd = workingDirectory(),
): { status: number | null; stdout: string; stderr: string } {
  const program = `"${process.execPath}" "${MAIN}"`;
  return spawnSync('bash', ['--norc', '-c', script.replaceAll('$BARKSIM', program)], {
    cwd,
    env: { PATH: process.env['PATH'] },
    encoding: 'utf8',
  });
}

/** Parses standard output, which must be one JSON object on one line. */
export function parsed(ended: Ended): any {
  if (!/^\{.*\}\n$/.test(ended.stdout)) throw new Error(`not one line of JSON: ${ended.stdout.slice(0, 500)}`);
  return JSON.parse(ended.stdout);
}

/** Calls `then` when the program has written this file to its directory. */
export function whenExists(file: string, then: () => void): void {
  const expected = path.join(workingDirectory(), file);
  const poll = setInterval(() => {
    if (!fs.existsSync(expected)) return;
    clearInterval(poll);
    then();
  }, 20);
}

export function filesIn(folder: string): string[] {
  const where = path.join(workingDirectory(), folder);
  return fs.existsSync(where) ? fs.readdirSync(where).sort() : [];
}

/** Campaigns also write pages, which are not failure files. */
export function failureFilesIn(folder: string): string[] {
  return filesIn(folder).filter((name) => name.endsWith('.json'));
}
