/**
 * Runs real commands against a server under lockstep, and saves its data directory. The server keeps its virtual clock, so
 * rows that a migration inserts have dates before the start of a run, and the same random values on every machine.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { HOUR, MILLISECOND, type Micros } from '@barksim/sim-core';
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import { PostgresConversation, type SqlBatch } from '@barksim/wire/postgres';
import { packImage, unpackImage } from '../real/image.ts';
import { ScheduledServer, type Launch, type ServerReply, type ServerRequest } from '../real/scheduled-server.ts';
import { inheritedVariables } from '../real/server-directory.ts';
import { ServerLink } from '../real/server-link.ts';
import { describeBatch } from './client-session.ts';
import { describeOutput, describeWait } from './command-output.ts';

export interface MigrationJob {
  readonly launch: Launch;
  /** Packed. */
  readonly emptyImage: Buffer;
  /** The working directory of the commands. */
  readonly directory: string;
  /** The port of the server in the scenario. */
  readonly port: number;
  readonly user: string | undefined;
  readonly database: string | undefined;
  readonly steps: readonly MigrationStep[];
}

export type MigrationResult =
  | { readonly image: Buffer }
  | { readonly problem: string; readonly isServerError: boolean };

export interface MigrationStep {
  readonly name: string;
  /** The program and its arguments. */
  readonly args: readonly string[];
  /** Relative to the directory of the job. */
  readonly cwd?: string | undefined;
  /** They replace the default variables. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** Its standard input. Default: none. */
  readonly input?: string;
  /** Whether it may take long enough for a line of progress. */
  readonly isShown?: boolean;
  /** It has succeeded once it prints this text, and is then killed. */
  readonly stopAfter?: string | undefined;
}

/** `native/migration.c` redirects it to the server. */
const MIGRATION_PORT = '1';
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
/** The option that creates what a login misses, by the code of its error. */
const MISSING: Readonly<Record<string, string>> = { '28000': 'user', '3D000': 'database' };

/** Returns the packed image. Rejects with a message for the user. */
export async function migrate(job: MigrationJob): Promise<Buffer> {
  const server = new ScheduledServer(job.launch, unpackImage(job.emptyImage));
  // The path of a socket has at most 107 bytes, and that of the directory may be longer.
  const socket = `/proc/${process.pid}/fd/${fs.openSync(server.directory, 'r')}/migration`;
  const listener = net.createServer();
  try {
    const relay = new MigrationRelay(server);
    await once(listener.on('connection', (client) => relay.serve(client)).listen(socket), 'listening');
    for (const step of job.steps) {
      const cwd = path.resolve(job.directory, step.cwd ?? '.');
      const own = { ...environmentOf(job, cwd), ...step.env };
      const env = {
        ...own,
        // A path in LD_PRELOAD cannot contain spaces.
        LD_PRELOAD: path.basename(server.library),
        LD_LIBRARY_PATH: [server.directory, own['LD_LIBRARY_PATH']].filter(Boolean).join(path.delimiter),
        LOCKSTEP_MODE: 'migrate',
        LOCKSTEP_SOCKET: socket,
        LOCKSTEP_PORT: String(job.port),
        LOCKSTEP_ANCESTOR: String(process.pid),
      };
      await runStep(step, relay, { cwd, env });
    }
    relay.shutDown();
    return packImage(server.captureImage());
  } finally {
    listener.close();
    server.close();
  }
}

function environmentOf(
  { user = 'postgres', database = 'postgres' }: MigrationJob,
  directory: string,
): NodeJS.ProcessEnv {
  const [userName, databaseName] = [user, database].map(encodeURIComponent);
  return {
    ...inheritedVariables(),
    PATH: [...listProgramFolders(directory), process.env['PATH']].join(path.delimiter),
    DATABASE_URL: `postgresql://${userName}@127.0.0.1:${MIGRATION_PORT}/${databaseName}`,
    PGHOST: '127.0.0.1',
    PGPORT: MIGRATION_PORT,
    PGUSER: user,
    PGDATABASE: database,
    // Some clients require TLS by default.
    PGSSLMODE: 'disable',
    PGCLIENTENCODING: 'UTF8',
  };
}

/** The folders that `npm run` adds to the PATH. A workspace installs its tools above the package. */
function listProgramFolders(directory: string): string[] {
  const parent = path.dirname(directory);
  return [path.join(directory, 'node_modules', '.bin'), ...(parent === directory ? [] : listProgramFolders(parent))];
}

async function runStep(
  { name, args: [program, ...args], input, isShown, stopAfter }: MigrationStep,
  relay: MigrationRelay,
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
): Promise<void> {
  const until = stopAfter === undefined ? '' : ` until it prints ${JSON.stringify(stopAfter)}`;
  if (isShown === true)
    console.error(`Running ${name}${until}. barksim caches the database until its options or input files change.`);
  const child = spawn(program!, args, options);
  // A command that fails does not read all of it.
  child.stdin.on('error', () => {}).end(input);
  const stop = (): void => {
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
    killTree(child.pid!);
  };
  let [output, silentSeconds, seconds] = ['', 0, 0];
  let [stall, lastFailure]: [string?, SqlBatch?] = [];
  const watch = setInterval(() => {
    silentSeconds += 1;
    seconds += 1;
    stall ??= stopAfter === undefined ? describeStall(relay, silentSeconds) : describeMissingText(stopAfter, seconds);
    if (stall !== undefined) stop();
    else if (stopAfter !== undefined && seconds % NOTICE_SECONDS === 0) console.error(describeWait(stopAfter, output));
  }, 1_000);
  const isDone = (): boolean => stopAfter !== undefined && output.includes(stopAfter);
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (bytes) => {
      [output, silentSeconds] = [output + bytes, 0];
      if (isDone()) stop();
    });
  const earlierConnections = relay.connectionCount;
  relay.onBatch = (batch) => {
    silentSeconds = 0;
    if (batch.error !== undefined) lastFailure = batch;
  };
  relay.onError = stop;
  const [status, signal] = await once(child, 'close').finally(() => clearInterval(watch));
  if (relay.error !== undefined) throw relay.error;
  const hasConnected = relay.connectionCount > earlierConnections;
  if ((status === 0 || isDone()) && hasConnected) return;
  const shownOutput = describeOutput(output);
  const details = describeFailure(lastFailure, shownOutput) + shownOutput;
  if (stall !== undefined) throw new Error(`${name} ${stall}.${details}`);
  const outcome = status === 0 || isDone() ? 'has ended' : `has failed with ${signal ?? `exit status ${status}`}`;
  const advice = hasConnected || status === NOT_FOUND ? '' : ` without connecting to the database. ${adviseOn(output)}`;
  throw new Error(`${name} ${outcome}${advice}.${details}`);
}

/** Returns what may help a command that has not connected. */
function adviseOn(output: string): string {
  if (/https:\/\/[^]*\b(?:EAI_AGAIN|ENOTFOUND|EACCES)\b/.test(output))
    return 'It cannot use the network. If it downloads a part of itself, install that first, as with `npx prisma --version`';
  return 'It must use DATABASE_URL or the `port` of the server, and cannot use the network or Docker. Give it its settings in `migrate.env`';
}

/** Returns why a command that prints nothing and gets no reply has to be killed, or undefined. */
function describeStall({ running, isConnected }: MigrationRelay, silentSeconds: number): string | undefined {
  if (running === undefined && isConnected && silentSeconds >= MAX_IDLE_SECONDS)
    return `has not used its connections for ${silentSeconds} s, but does not end. It may have to close its pool. For a service, set \`stopAfter\` to a text that it prints when it has migrated`;
  if (silentSeconds < MAX_SILENT_SECONDS) return undefined;
  if (running === undefined) return `has been silent for ${silentSeconds} s, but does not end`;
  return `has waited ${silentSeconds} s for the reply to: ${describeBatch({ ...running, results: [] })}`;
}

/** Returns why a service that has not printed the text of `stopAfter` has to be killed, or undefined. */
export function describeMissingText(stopAfter: string, seconds: number): string | undefined {
  if (seconds < MAX_SERVICE_SECONDS) return undefined;
  return `has not printed ${JSON.stringify(stopAfter)} in ${seconds} s. Set \`stopAfter\` to a text that it prints when it has migrated`;
}

/** Some tools fail without printing the error of the server. */
function describeFailure(batch: SqlBatch | undefined, output: string): string {
  if (batch?.error === undefined) return '';
  const { code, message } = batch.error;
  if (code in MISSING) return ` The ${message}: name it in the option \`${MISSING[code]}\` of postgresServer().`;
  if (/^role .* does not exist/.test(message))
    return ' A dump needs no roles with `pg_dump --no-owner --no-privileges`.';
  if (message.startsWith('unrecognized configuration'))
    return ' It may be for a newer server: set the option `version`.';
  return output.includes(message) ? '' : ` The last statement that has failed: ${describeBatch(batch)}.`;
}

/** Kills a process and its descendants. A process group of its own would not get the Ctrl-C of the terminal. */
function killTree(pid: number): void {
  try {
    const list = `/proc/${pid}/task/${pid}/children`;
    const children = fs.existsSync(list) ? fs.readFileSync(list, 'utf8') : '';
    process.kill(pid, 'SIGKILL');
    for (const child of children.match(/\d+/g) ?? []) killTree(Number(child));
  } catch {
    // The process has ended.
  }
}

/** Serves real clients. The clock of the server moves only with their statements, and while one of them waits. */
class MigrationRelay {
  onBatch: ((batch: SqlBatch) => void) | undefined = undefined;
  onError: (() => void) | undefined = undefined;
  /** Set once the server does not work any more. */
  error: unknown = undefined;
  /** Includes the closed connections. */
  connectionCount = 0;
  readonly #link: ServerLink;
  readonly #conversations = new Set<PostgresConversation>();
  #nowMicros: Micros = 0;
  #timer: NodeJS.Timeout | undefined = undefined;

  constructor(server: ScheduledServer) {
    const startMicros = DEFAULT_START_MILLIS * MILLISECOND - HOUR;
    this.#link = new ServerLink(
      (request) => this.#exchange(server, request),
      () => ({ monotonicMicros: this.#nowMicros, wallMicros: startMicros + this.#nowMicros, syncMicros: 0 }),
    );
    this.#link.boot(0);
    if (this.error !== undefined) throw this.error;
  }

  get isConnected(): boolean {
    return this.#conversations.size > 0;
  }

  /** A batch that the server has not ended. */
  get running(): SqlBatch | undefined {
    return [...this.#conversations].flatMap(({ pending }) => pending)[0];
  }

  serve(client: net.Socket): void {
    const conversation = new PostgresConversation({
      onBatch: (batch) => {
        this.#nowMicros += MILLISECOND;
        this.onBatch?.(batch);
      },
    });
    this.#conversations.add(conversation);
    this.connectionCount += 1;
    const connection = this.#link.connect({
      onData(bytes) {
        conversation.fromServer(bytes);
        client.write(bytes, 'latin1');
      },
      onClose: () => {
        // After a fatal error, the server does not end the batch.
        for (const batch of conversation.pending) this.onBatch?.(batch);
        client.end();
      },
    });
    client.unref().setEncoding('latin1');
    client.on('error', () => {});
    client.on('data', (bytes: string) => {
      conversation.fromClient(bytes);
      this.#link.send(connection, bytes);
      this.#passTime();
    });
    client.on('close', () => {
      this.#conversations.delete(conversation);
      this.#link.close(connection);
    });
  }

  shutDown(): void {
    clearTimeout(this.#timer);
    this.#link.signal('SIGINT');
    while (!this.#link.hasExited) this.#wake();
    if (this.error !== undefined) throw this.error;
  }

  /** Keeps an error for later, because nobody could catch it in the listener of a socket. */
  #exchange(server: ScheduledServer, request: ServerRequest): ServerReply {
    try {
      return server.exchange(request);
    } catch (error) {
      this.error = error;
      this.onError?.();
      return { outputs: [], wakeMicros: null, hasExited: true, hasSynced: false };
    }
  }

  #passTime(): void {
    clearTimeout(this.#timer);
    const { wakeMicros } = this.#link;
    if (wakeMicros === null || this.running === undefined) return;
    const wakeLater = (): void => {
      this.#wake();
      this.#passTime();
    };
    this.#timer = setTimeout(wakeLater, Math.max(1, (wakeMicros - this.#nowMicros) / MILLISECOND)).unref();
  }

  #wake(): void {
    this.#nowMicros = Math.max(this.#nowMicros, this.#link.wakeMicros ?? 0);
    this.#link.tick();
  }
}
