/**
 * Runs migration commands against a real database server and saves its data directory. The server runs on virtual time,
 * so rows inserted by a migration predate the start of a run and have the same random values on every machine.
 */
import type { SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { declareEnvFiles, listVisibleEnvFiles } from '@barksim/processes/env-files';
import { MILLISECOND } from '@barksim/sim-core';
import { maskText } from '@barksim/wire';
import { confineCommand, searchPathOf } from '../confinement/confine-command.ts';
import { ProjectCopy } from '../confinement/project-copy.ts';
import { LiveServer } from '../live/live-server.ts';
import { packImage, unpackImage } from '../supervised/image.ts';
import type { Launch } from '../supervised/launch.ts';
import { inheritedVariables } from '../supervised/server-directory.ts';
import type { Tap } from '../supervised/server-link.ts';
import { describeOutput, describeWait } from './command-output.ts';
import { describeHidden, hiddenFrom, type Sources } from './inputs.ts';
import { serveJob } from './job-process.ts';
import { NOTICE_SECONDS, RunningCommand, type Command } from './running-command.ts';

/** Database-specific hooks for running migrations. Errors thrown by `begin` and `end` are shown to the user. */
export interface MigrationProtocol<Data = unknown> {
  /** Tracks one connection. Calls `onReply` after each request, passing `explain` if the request failed. */
  readonly follow: (onReply: (explain?: ExplainFailure) => void) => Required<Pick<Tap, 'describeRunning'>> & Tap;
  /** Terminates TLS if the client uses it, and calls `serve` with the plaintext socket. */
  readonly decrypt?: ((client: net.Socket, serve: (plain: net.Socket) => void) => unknown) | undefined;
  /** Runs before any migration command or SQL file. */
  begin?(server: LiveServer, data: Data): void;
  /** Runs after all migration commands and SQL files. */
  end?(server: LiveServer, data: Data): void;
  /** The signal that shuts the server down cleanly, even with open connections. */
  readonly stopSignal: 'SIGINT' | 'SIGTERM';
}

/** Describes a failed database request, with a leading space. It can omit anything already shown in `output`. */
export type ExplainFailure = (output: string) => string;

export interface MigrationJob<Data = unknown> {
  readonly launch: Launch;
  readonly emptyImage: Buffer;
  readonly directory: string;
  /** Directories whose `.env` files the commands may read. Their values are masked in the output. */
  readonly envDirectories: readonly string[];
  /** Environment variables that point the commands to the server. */
  readonly variables: Readonly<Record<string, string>>;
  readonly data: Data;
  readonly steps: readonly MigrationStep[];
}

export interface MigrationStep extends Command {
  readonly name: string;
  /** Environment variables that override the defaults. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** The project files to copy to the temporary folder where the command runs. Only set for the user's own command. */
  readonly sources?: Sources;
}

/** The server being migrated, and the socket that migration commands connect to. */
interface Target extends Pick<MigrationProtocol, 'follow' | 'decrypt'> {
  readonly server: LiveServer;
  readonly listener: net.Server;
}

/** A placeholder port, which `native/confine/migration.c` redirects to the server. */
export const MIGRATION_PORT = '1';
const SOCKET = 'migration';
/** How long a command may leave its connections idle before it is killed. It probably forgot to close its pool. */
const MAX_IDLE_SECONDS = 40;
/** How long a command may go without output while it is disconnected or waiting for a statement to finish. */
const MAX_SILENT_SECONDS = 300;
/**
 * How long a command may take to print its `stopAfter` text. Such a command is typically a service that migrates on
 * startup and may keep polling the database, so an idle timeout wouldn't stop it.
 */
const MAX_SERVICE_SECONDS = 300;
/** The shell's exit status for "command not found". */
const NOT_FOUND = 127;
const ONLY_COPY = ' It can only write to $TMPDIR and to a copy of the project. Installed packages are read-only.';

export function buildImage<Data>(protocol: MigrationProtocol<Data>): Promise<void> {
  return serveJob((job: MigrationJob<Data>) => migrate(job, protocol));
}

async function migrate<Data>(job: MigrationJob<Data>, protocol: MigrationProtocol<Data>): Promise<Buffer> {
  for (const directory of job.envDirectories) declareEnvFiles(directory, listVisibleEnvFiles(directory));
  const server = new LiveServer({ launch: job.launch, image: unpackImage(job.emptyImage) }, 'virtual');
  // Socket paths are limited to 107 bytes, and the directory's path may be longer.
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
  const isUserCommand = step.sources !== undefined;
  const copy = step.sources && ProjectCopy.forCommand('migration', [original, job.directory], hiddenFrom(step.sources));
  try {
    copy?.addEnvFiles(original);
    const cwd = copy?.pathOf(original) ?? original;
    const own = { ...inheritedVariables(), PATH: searchPathOf(cwd), ...job.variables, PWD: cwd, ...step.env };
    const writable = copy === undefined ? [] : [copy.directory];
    const env = {
      ...confineCommand(own, { directory, project: original, writable, isUserCommand }),
      BARKSIM_CONFINE_MODE: 'migrate',
      BARKSIM_CONFINE_SOCKET: path.join(directory, SOCKET),
      BARKSIM_CONFINE_PORT: String(job.launch.port),
      BARKSIM_CONFINE_ANCESTOR: String(process.pid),
    };
    await runStep(step, target, { cwd, env });
  } finally {
    copy?.remove();
  }
}

async function runStep(step: MigrationStep, target: Target, options: SpawnOptions): Promise<void> {
  const { name, sources, stopAfter } = step;
  const { server, listener, follow, decrypt = (client, serve) => serve(client) } = target;
  const until = stopAfter === undefined ? '' : ` until it prints ${JSON.stringify(stopAfter)}`;
  if (sources !== undefined)
    printNotice(`Running ${name}${until}. barksim caches the result until the server options or your files change.`);
  const command = new RunningCommand(step, options);
  let explainLastFailure: ExplainFailure | undefined;
  const onReply = (explain?: ExplainFailure): void => {
    server.passTime(MILLISECOND);
    command.silentSeconds = 0;
    if (explain !== undefined) explainLastFailure = explain;
  };
  let hasConnected = false;
  listener.removeAllListeners('connection').on('connection', (client) => {
    hasConnected = true;
    decrypt(client, (plain) => server.serve(plain, follow(onReply)));
  });
  server.onError = command.stop;
  const failure = await command.wait('close', (seconds) => {
    if (stopAfter === undefined) return describeStall(server, command.silentSeconds);
    if (seconds % NOTICE_SECONDS === 0) printNotice(describeWait(stopAfter, command.output));
    return describeMissingText(stopAfter, seconds);
  });
  server.check();
  if (failure === undefined && hasConnected) return;
  const { output, stall, child } = command;
  const shownOutput = describeOutput(output);
  const details = (explainLastFailure?.(shownOutput) ?? '') + shownOutput;
  if (stall !== undefined) throw new Error(`${name} ${stall}.${details}`);
  const hasOtherCause = hasConnected || child.exitCode === NOT_FOUND;
  const advice = hasOtherCause ? '' : ` without connecting to the database. ${adviseOn(output)}`;
  const limit = /EACCES: |Permission denied/.test(output) ? ONLY_COPY : '';
  const lacksFile = sources !== undefined && /ENOENT|MODULE_NOT_FOUND|Cannot find module|No such file/.test(output);
  const hidden = lacksFile ? describeHidden(sources, 'migrate.inputs') : '';
  throw new Error(`${name} ${failure ?? 'exited'}${advice}.${limit}${hidden}${details}`);
}

function printNotice(text: string): void {
  console.error(maskText(text));
}

/** Returns advice for a migration command that never connected to the database. */
function adviseOn(output: string): string {
  if (/https:\/\/[^]*\b(?:EAI_AGAIN|ENOTFOUND|EACCES)\b/.test(output))
    return (
      'It cannot use the network. If it downloads components on first use, run it once outside barksim, ' +
      'for example with `npx prisma --version`'
    );
  return (
    'It must use DATABASE_URL or the `port` of the server, and cannot use the network or Docker. ' +
    'Set any environment variables that it needs in `migrate.env`'
  );
}

/** Returns the reason to kill a stalled command, or undefined if it should get more time. */
function describeStall({ running, hasClients }: LiveServer, silentSeconds: number): string | undefined {
  if (running === undefined && hasClients && silentSeconds >= MAX_IDLE_SECONDS)
    return (
      `has not used its connections for ${silentSeconds} s, but has not exited. It may need to close its pool. ` +
      'If it is meant to keep running, set `stopAfter` to a string that it prints after migrating'
    );
  if (silentSeconds < MAX_SILENT_SECONDS) return undefined;
  if (running === undefined) return `has been silent for ${silentSeconds} s and has not exited`;
  return `has waited ${silentSeconds} s for the reply to: ${running}`;
}

/** Returns the reason to kill a service that hasn't printed `stopAfter`, or undefined if it should get more time. */
export function describeMissingText(stopAfter: string, seconds: number): string | undefined {
  if (seconds < MAX_SERVICE_SECONDS) return undefined;
  return (
    `has not printed ${JSON.stringify(stopAfter)} in ${seconds} s. ` +
    'Set `stopAfter` to a string that it prints after migrating'
  );
}
