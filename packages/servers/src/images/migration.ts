/**
 * Runs real commands against a server under the supervisor, and saves its data directory. The server keeps its virtual clock, so
 * rows that a migration inserts have dates before the start of a run, and the same random values on every machine.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import v8 from 'node:v8';
import { declareEnvFiles, listVisibleEnvFiles } from '@barksim/processes/env-files';
import { MILLISECOND } from '@barksim/sim-core';
import { maskText } from '@barksim/wire';
import { confineCommand, killTree, searchPathOf } from '../confinement/confine-command.ts';
import { ProjectCopy } from '../confinement/project-copy.ts';
import { LiveServer } from '../live/live-server.ts';
import { packImage, unpackImage } from '../supervised/image.ts';
import type { Launch } from '../supervised/launch.ts';
import { inheritedVariables } from '../supervised/server-directory.ts';
import { ServerError } from '../supervised/server-error.ts';
import { describeOutput, describeWait } from './command-output.ts';
import { describeHidden, hiddenFrom, type Sources } from './inputs.ts';
import type { ExplainFailure, MigrationProtocol } from './migration-protocol.ts';

export interface MigrationJob<Data = unknown> {
  readonly launch: Launch;
  /** Packed. */
  readonly emptyImage: Buffer;
  /** The working directory of the commands. */
  readonly directory: string;
  /** The commands may read files such as `.env` in these directories, and print their values. */
  readonly envDirectories: readonly string[];
  /** The port of the server in the scenario. */
  readonly port: number;
  /** They tell the commands where the server is. */
  readonly variables: Readonly<Record<string, string>>;
  readonly data: Data;
  readonly steps: readonly MigrationStep[];
}

export type MigrationResult =
  | { readonly image: Buffer }
  | { readonly problem: string; readonly isServerError: boolean };

export interface MigrationStep {
  readonly name: string;
  /** The program and its arguments. */
  readonly args: readonly string[];
  /** They replace the default variables. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** Its standard input. Default: none. */
  readonly input?: string | Uint8Array;
  /** A command of the user runs in a copy of these files, and may take long enough for a line of progress. */
  readonly sources?: Sources;
  /** It has succeeded once it prints this text, and is then killed. */
  readonly stopAfter?: string | undefined;
}

/** The server of a migration, and the socket to which the steps connect. */
interface Target extends Pick<MigrationProtocol, 'follow' | 'decrypt'> {
  readonly server: LiveServer;
  readonly listener: net.Server;
}

/** `native/confine/migration.c` redirects it to the server. */
export const MIGRATION_PORT = '1';
const SOCKET = 'migration';
const PARENT_CHECK_MILLIS = 500;
const RESULT_FD = 3;
/** In wall-clock time. A command that forgets to close its pool never ends. */
const MAX_IDLE_SECONDS = 40;
/** For a command that is not connected, such as a compiler, or whose statement waits. */
const MAX_SILENT_SECONDS = 300;
/** A service that polls is never silent, and one that compiles may be silent for long. */
const MAX_SERVICE_SECONDS = 300;
/** The pause between two notices that a service has not printed its text yet. */
const NOTICE_SECONDS = 20;
/** The exit status of a shell that does not find a program. */
const NOT_FOUND = 127;
const ONLY_COPY = ' It can write only to $TMPDIR, and to a copy of the project without its installed packages.';

/** The whole program that builds an image. It reads its job from the standard input, and writes its result to a pipe. */
export async function buildImage<Data>(protocol: MigrationProtocol<Data>): Promise<void> {
  // A signal may end barksim alone. The server ends with this process.
  const parent = process.ppid;
  setInterval(() => process.ppid === parent || process.exit(1), PARENT_CHECK_MILLIS).unref();
  const job = v8.deserialize(await buffer(process.stdin)) as MigrationJob<Data>;
  for (const directory of job.envDirectories) declareEnvFiles(directory, listVisibleEnvFiles(directory));
  const result = await migrate(job, protocol).then(
    (image): MigrationResult => ({ image }),
    (error: Error): MigrationResult => ({
      problem: maskText(error.message),
      isServerError: error instanceof ServerError,
    }),
  );
  fs.writeFileSync(RESULT_FD, v8.serialize(result));
}

/** Returns the packed image. Rejects with a message for the user. */
async function migrate<Data>(job: MigrationJob<Data>, protocol: MigrationProtocol<Data>): Promise<Buffer> {
  const server = new LiveServer({ launch: job.launch, image: unpackImage(job.emptyImage) }, 'virtual');
  // The path of a socket has at most 107 bytes, and that of the directory may be longer.
  const shortPath = `/proc/${process.pid}/fd/${fs.openSync(server.directory, 'r')}`;
  const listener = net.createServer();
  try {
    protocol.begin?.(server, job.data);
    await once(listener.listen(`${shortPath}/${SOCKET}`), 'listening');
    for (const step of job.steps) await runConfined(step, job, { ...protocol, server, listener });
    protocol.end?.(server, job.data);
    return packImage(server.shutDown(protocol.stopSignal));
  } finally {
    listener.close();
    server.close();
  }
}

async function runConfined(step: MigrationStep, job: MigrationJob, target: Target): Promise<void> {
  const { directory } = target.server;
  const original = step.sources?.cwd ?? path.resolve(job.directory);
  const isOfUser = step.sources !== undefined;
  const copy = step.sources && ProjectCopy.forCommand('migration', [original, job.directory], hiddenFrom(step.sources));
  try {
    copy?.addEnvFiles(original);
    const cwd = copy?.pathOf(original) ?? original;
    const own = { ...environmentOf(job, cwd), PWD: cwd, ...step.env };
    const writable = copy === undefined ? [] : [copy.directory];
    const env = {
      ...confineCommand(own, { directory, project: original, writable, isOfUser }),
      BARKSIM_CONFINE_MODE: 'migrate',
      BARKSIM_CONFINE_SOCKET: path.join(directory, SOCKET),
      BARKSIM_CONFINE_PORT: String(job.port),
      BARKSIM_CONFINE_ANCESTOR: String(process.pid),
    };
    await runStep(step, target, { cwd, env });
  } finally {
    copy?.remove();
  }
}

function environmentOf({ variables }: MigrationJob, directory: string): NodeJS.ProcessEnv {
  return { ...inheritedVariables(), PATH: searchPathOf(directory), ...variables };
}

async function runStep(
  { name, args: [program, ...args], input, sources, stopAfter }: MigrationStep,
  { server, listener, follow, decrypt = (client, serve) => serve(client) }: Target,
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
): Promise<void> {
  const until = stopAfter === undefined ? '' : ` until it prints ${JSON.stringify(stopAfter)}`;
  if (sources !== undefined)
    tell(`Running ${name}${until}. barksim caches the database until its options or your files change.`);
  const child = spawn(program!, args, options);
  // A command that fails does not read all of it.
  child.stdin.on('error', () => {}).end(input);
  const stop = (): void => {
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
    killTree(child.pid!);
  };
  // This process exits if barksim is killed.
  process.once('exit', stop);
  let [output, silentSeconds, seconds] = ['', 0, 0];
  let stall: string | undefined;
  let explainLastFailure: ExplainFailure | undefined;
  const watch = setInterval(() => {
    silentSeconds += 1;
    seconds += 1;
    stall ??= stopAfter === undefined ? describeStall(server, silentSeconds) : describeMissingText(stopAfter, seconds);
    if (stall !== undefined) stop();
    else if (stopAfter !== undefined && seconds % NOTICE_SECONDS === 0) tell(describeWait(stopAfter, output));
  }, 1_000);
  const isDone = (): boolean => stopAfter !== undefined && output.includes(stopAfter);
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (bytes) => {
      [output, silentSeconds] = [output + bytes, 0];
      if (isDone()) stop();
    });
  const onReply = (explain?: ExplainFailure): void => {
    server.passTime(MILLISECOND);
    silentSeconds = 0;
    if (explain !== undefined) explainLastFailure = explain;
  };
  let hasConnected = false;
  listener.removeAllListeners('connection').on('connection', (client) => {
    hasConnected = true;
    decrypt(client, (plain) => server.serve(plain, follow(onReply)));
  });
  server.onError = stop;
  const [status, signal] = await once(child, 'close').finally(() => {
    clearInterval(watch);
    process.off('exit', stop);
  });
  server.check();
  if ((status === 0 || isDone()) && hasConnected) return;
  const shownOutput = describeOutput(output);
  const details = (explainLastFailure?.(shownOutput) ?? '') + shownOutput;
  if (stall !== undefined) throw new Error(`${name} ${stall}.${details}`);
  const outcome = status === 0 || isDone() ? 'has ended' : `has failed with ${signal ?? `exit status ${status}`}`;
  const advice = hasConnected || status === NOT_FOUND ? '' : ` without connecting to the database. ${adviseOn(output)}`;
  const limit = /EACCES: |Permission denied/.test(output) ? ONLY_COPY : '';
  const lacksFile = sources !== undefined && /ENOENT|MODULE_NOT_FOUND|Cannot find module|No such file/.test(output);
  const hidden = lacksFile ? describeHidden(sources, 'migrate.inputs') : '';
  throw new Error(`${name} ${outcome}${advice}.${limit}${hidden}${details}`);
}

function tell(text: string): void {
  console.error(maskText(text));
}

/** Returns what may help a command that has not connected. */
function adviseOn(output: string): string {
  if (/https:\/\/[^]*\b(?:EAI_AGAIN|ENOTFOUND|EACCES)\b/.test(output))
    return 'It cannot use the network. If it downloads a part of itself, install that first, as with `npx prisma --version`';
  return 'It must use DATABASE_URL or the `port` of the server, and cannot use the network or Docker. Give it its settings in `migrate.env`';
}

/** Returns why a command that prints nothing and gets no reply has to be killed, or undefined. */
function describeStall({ running, hasClients }: LiveServer, silentSeconds: number): string | undefined {
  if (running === undefined && hasClients && silentSeconds >= MAX_IDLE_SECONDS)
    return `has not used its connections for ${silentSeconds} s, but does not end. It may have to close its pool. For a service, set \`stopAfter\` to a text that it prints when it has migrated`;
  if (silentSeconds < MAX_SILENT_SECONDS) return undefined;
  if (running === undefined) return `has been silent for ${silentSeconds} s, but does not end`;
  return `has waited ${silentSeconds} s for the reply to: ${running}`;
}

/** Returns why a service that has not printed the text of `stopAfter` has to be killed, or undefined. */
export function describeMissingText(stopAfter: string, seconds: number): string | undefined {
  if (seconds < MAX_SERVICE_SECONDS) return undefined;
  return `has not printed ${JSON.stringify(stopAfter)} in ${seconds} s. Set \`stopAfter\` to a text that it prints when it has migrated`;
}
