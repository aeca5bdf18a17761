/** Runs the bundled command line in the test's project. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import type { Project } from '@barksim/project';
import { filesIn, testProject, withSourceMaps, workingDirectory } from '../../../../testing/test-kit.ts';
import type * as CommandLine from '../../src/command-line.ts';
import type * as Library from '../../src/index.ts';
import { createTerminal } from '../../src/output/terminal.ts';

const COMMAND_LINE = new URL('../../bundle/command-line.js', import.meta.url).href;
export const LIBRARY = new URL('../../bundle/index.js', import.meta.url).href;
export const MAIN = fileURLToPath(new URL('../../bundle/main.js', import.meta.url));

export interface Ended {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  /** The working directory, relative to the test's project. Default: the project root. */
  readonly directory?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly input?: string;
}

export interface InProcessOptions extends RunOptions {
  /** Default: the cache that all tests share. */
  readonly cache?: string;
  /** The program name in printed commands. Default: `barksim`. */
  readonly commandName?: string;
  /** Streams for interacting with the command. They replace `input` and the collected output. */
  readonly streams?: { readonly stdin?: PassThrough; readonly stdout?: PassThrough; readonly stderr?: Writable };
}

/** Runs a command in this process, where the code is already warm. Await it before you start another. */
export async function barksim(args: readonly string[], options: InProcessOptions = {}): Promise<Ended> {
  const { runCommandLine }: typeof CommandLine = await withSourceMaps(() => import(COMMAND_LINE));
  const { input = '' } = options;
  const project = { ...projectOf(options), cache: options.cache };
  const output = { stdout: '', stderr: '' };
  const collect = (stream: keyof typeof output): Writable =>
    new Writable({
      write(chunk: Buffer, _encoding, done) {
        output[stream] += chunk.toString();
        done();
      },
    });
  const streams = {
    stdin: new PassThrough().end(input),
    stdout: collect('stdout'),
    stderr: collect('stderr'),
    ...options.streams,
  };
  const line = {
    args,
    project,
    terminal: createTerminal(streams as unknown as NodeJS.Process, project.env, options.commandName ?? 'barksim'),
    prefersThisThread: true,
  };
  const status = await withSourceMaps(() => runCommandLine(line));
  return { status, signal: null, ...output };
}

/** Calls the bundle's `assertHolds` in this process, inside the test's project. */
export async function assertHoldsInProject(name: string, options = {}, env = {}): Promise<void> {
  const { assertHolds }: typeof Library = await withSourceMaps(() => import(LIBRARY));
  const { withinProject }: typeof CommandLine = await withSourceMaps(() => import(COMMAND_LINE));
  await withinProject(testProject(env), () => assertHolds(name, options));
}

function projectOf({ directory = '', env }: RunOptions): Project {
  return { ...testProject(env), directory: path.join(workingDirectory(), directory) };
}

export interface SpawnOptions extends RunOptions {
  readonly main?: string;
  /** Path to a different Node.js executable. */
  readonly node?: string;
  readonly onStart?: (child: ChildProcess) => void;
  /** Called whenever the command prints, with all output so far. */
  readonly onOutput?: (child: ChildProcess, output: { stdout: string; stderr: string }) => void;
}

/** Runs a command in a new process, which costs ten times as much. Use it for signals, pipes and smoke tests. */
export function spawnBarksim(args: readonly string[], options: SpawnOptions = {}): Promise<Ended> {
  const { directory: cwd, env } = projectOf(options);
  return new Promise((resolve, reject) => {
    const child = spawn(options.node ?? process.execPath, [options.main ?? MAIN, ...args], { cwd, env });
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

/** Runs a shell script, for tests that need redirection. `$BARKSIM` expands to the barksim command. */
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

/** Returns the arguments that a program gets if a user pastes these words into a shell. */
export function splitLikeShell(words: string): string[] {
  return inShell(`printf '%s\\0' ${words}`).stdout.split('\0').slice(0, -1);
}

/** Parses standard output, which must be one JSON object on one line. */
export function parsed(ended: Ended): any {
  if (!/^\{.*\}\n$/.test(ended.stdout)) throw new Error(`not one line of JSON: ${ended.stdout.slice(0, 500)}`);
  return JSON.parse(ended.stdout);
}

/** Lists the failure files in a folder, skipping the pages that campaigns also write. */
export function failureFilesIn(folder: string): string[] {
  return filesIn(folder).filter((name) => name.endsWith('.json'));
}
