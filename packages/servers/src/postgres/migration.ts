/**
 * Runs real commands against a server under lockstep, and saves its data directory. The server keeps its virtual clock, so
 * rows that a migration inserts have dates before the start of a run, and the same random values on every machine.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import net from 'node:net';
import path from 'node:path';
import { HOUR, MILLISECOND, type Micros } from '@barksim/sim-core';
import { DEFAULT_START_MILLIS, PostgresConversation } from '@barksim/processes/internal';
import { readImage, writeImage } from '../real/image.ts';
import { ScheduledServer, type Launch } from '../real/scheduled-server.ts';
import { ServerLink } from '../real/server-link.ts';

export interface MigrationJob {
  readonly launch: Launch;
  readonly emptyImageFile: string;
  /** Gets the result. */
  readonly imageFile: string;
  /** The working directory of the commands. */
  readonly directory: string;
  readonly user: string | undefined;
  readonly database: string | undefined;
  readonly steps: readonly MigrationStep[];
}

export interface MigrationStep {
  readonly name: string;
  /** The program and its arguments. */
  readonly args: readonly string[];
  /** Whether it may take long enough for a line of progress. */
  readonly isShown?: boolean;
}

/** `native/interpose.c` redirects it to the server. */
const MIGRATION_PORT = '1';
/** In wall-clock time. A command that forgets to close its pool never ends. */
const MAX_SILENCE_MILLIS = 40_000;
const SHOWN_LINES = 30;

/** Rejects with a message for the user. */
export async function migrate(job: MigrationJob): Promise<void> {
  const server = new ScheduledServer(job.launch, readImage(job.emptyImageFile));
  const socket = path.join(server.directory, 'migration');
  const listener = net.createServer();
  try {
    const relay = new MigrationRelay(server);
    await once(listener.on('connection', (client) => relay.serve(client)).listen(socket), 'listening');
    const env = {
      ...environmentOf(job),
      LD_PRELOAD: server.library,
      LOCKSTEP_MODE: 'migrate',
      LOCKSTEP_SOCKET: socket,
    };
    for (const step of job.steps) await runStep(step, relay, { cwd: job.directory, env });
    relay.shutDown();
    writeImage(job.imageFile, server.captureImage());
  } finally {
    listener.close();
    server.close();
  }
}

function environmentOf({ directory, user = 'postgres', database = 'postgres' }: MigrationJob): NodeJS.ProcessEnv {
  // Variables such as PGSERVICE and PGOPTIONS belong to the user's own databases.
  const inherited = Object.entries(process.env).filter(([name]) => !/^PG[A-Z]/.test(name));
  const [userName, databaseName] = [user, database].map(encodeURIComponent);
  return {
    ...Object.fromEntries(inherited),
    PATH: [path.join(directory, 'node_modules', '.bin'), process.env['PATH']].join(path.delimiter),
    DATABASE_URL: `postgresql://${userName}@127.0.0.1:${MIGRATION_PORT}/${databaseName}`,
    PGHOST: '127.0.0.1',
    PGPORT: MIGRATION_PORT,
    PGUSER: user,
    PGDATABASE: database,
    PGCLIENTENCODING: 'UTF8',
  };
}

async function runStep(
  { name, args: [program, ...args], isShown }: MigrationStep,
  relay: MigrationRelay,
  options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv },
): Promise<void> {
  if (isShown === true) console.error(`Running ${name}. barksim caches the database that it creates.`);
  const child = spawn(program!, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  let [output, isStuck, hasConnected] = ['', false, false];
  const silence = setTimeout(() => {
    isStuck = true;
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
    child.kill('SIGKILL');
  }, MAX_SILENCE_MILLIS);
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (bytes) => (output += bytes) && silence.refresh());
  relay.onInput = () => (hasConnected = true) && silence.refresh();
  const [status, signal] = await once(child, 'close').finally(() => clearTimeout(silence));
  relay.onInput = undefined;
  if (status === 0 && hasConnected) return;
  const lines = output.trimEnd().split('\n').slice(-SHOWN_LINES);
  const shown = output.trim() === '' ? '' : ` Its output:\n  ${lines.join('\n  ')}`;
  if (isStuck) throw new Error(`${name} does nothing, but does not end. It may have to close its connections.${shown}`);
  const outcome = status === 0 ? 'has ended' : `has failed with ${signal ?? `exit status ${status}`}`;
  const advice =
    ' without connecting to the database. It must use DATABASE_URL or port 5432, and cannot use the network';
  throw new Error(`${name} ${outcome}${hasConnected ? '' : advice}.${shown}`);
}

/** Serves real clients. The clock of the server moves only with their statements, and while one of them waits. */
class MigrationRelay {
  onInput: (() => unknown) | undefined = undefined;
  readonly #link: ServerLink;
  readonly #conversations = new Set<PostgresConversation>();
  #nowMicros: Micros = 0;
  #timer: NodeJS.Timeout | undefined = undefined;

  constructor(server: ScheduledServer) {
    const startMicros = DEFAULT_START_MILLIS * MILLISECOND - HOUR;
    this.#link = new ServerLink(
      (request) => server.exchange(request),
      () => ({ monotonicMicros: this.#nowMicros, wallMicros: startMicros + this.#nowMicros, syncMicros: 0 }),
    );
    this.#link.boot(0);
  }

  serve(client: net.Socket): void {
    const conversation = new PostgresConversation({ onBatch: () => void (this.#nowMicros += MILLISECOND) });
    this.#conversations.add(conversation);
    const connection = this.#link.connect({
      onData(bytes) {
        conversation.fromServer(bytes);
        client.write(bytes, 'latin1');
      },
      onClose: () => client.end(),
    });
    client.unref().setEncoding('latin1');
    client.on('error', () => {});
    client.on('data', (bytes: string) => {
      this.onInput?.();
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
  }

  #passTime(): void {
    clearTimeout(this.#timer);
    const { wakeMicros } = this.#link;
    if (wakeMicros === null || ![...this.#conversations].some(({ pending }) => pending.length > 0)) return;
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
