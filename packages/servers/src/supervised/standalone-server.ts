/** Runs a real server, such as PostgreSQL, outside any simulation. */
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import { HOUR, MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import type { Image } from './image.ts';
import type { Installation } from './installation.ts';
import type { PreparedServer } from './launch.ts';
import { startFailureOf } from './server-error.ts';
import { ServerLink } from './server-link.ts';
import { SupervisedServer } from './supervised-server.ts';
import { encodeIdentity, type Identity, type ServerReply, type ServerRequest } from './supervisor-messages.ts';

/** The initial wall-clock time. It is an hour before runs start, so that migrated rows have past timestamps. */
const START_MICROS = DEFAULT_START_MILLIS * MILLISECOND - HOUR;
/** The virtual time that a boot or a shutdown may take. */
const TIMEOUT_MICROS = 120 * SECOND;
/** The CPU time limit for a setup tool such as `initdb`. It is high because such a tool never goes idle. */
const TOOL_PROCESSOR_MILLIS = 600_000;
const IDENTITY: Identity = { name: 'server', addresses: { server: '10.0.0.1' } };

/**
 * With `wall`, the server uses this machine's time. With `virtual`, its clock only advances on `passTime` and while a
 * client is waiting, so the same requests always produce the same files.
 */
export type LiveClock = 'wall' | 'virtual';

/**
 * The server's random seed for migrations (`virtual`) and for `barksim record` (`wall`). They differ so that the server
 * doesn't generate the same random ids in both.
 */
const SEEDS: Readonly<Record<LiveClock, number>> = { virtual: 0, wall: 1 };

export function wallMillis(): number {
  return performance.timeOrigin + performance.now();
}

/** Throws ScenarioError if the server doesn't start, and ServerError if it fails later. The caller must close it. */
export class StandaloneServer {
  readonly link: ServerLink;
  protected readonly clock: LiveClock;
  readonly #server: SupervisedServer;
  readonly #name: string;
  /** Until the server has sent data, an exit counts as a startup failure, even if it was listening. */
  #hasReplied = false;
  #nowMicros: Micros = 0;
  #wallMicros = Math.round(wallMillis() * MILLISECOND);

  /** Boots the server, and runs it until it listens on its main port. */
  constructor({ launch, image }: PreparedServer, clock: LiveClock = 'virtual') {
    this.clock = clock;
    this.#server = new SupervisedServer(launch, image);
    this.#name = launch.installation.name;
    this.link = new ServerLink({
      exchange: (request) => this.#exchange(request),
      readClock: () => ({
        monotonicMicros: this.#nowMicros,
        wallMicros: clock === 'wall' ? this.#wallMicros : START_MICROS + this.#nowMicros,
        syncMicros: 0,
      }),
      identity: IDENTITY,
      port: launch.port,
    });
    try {
      this.link.boot(SEEDS[clock]);
      if (!this.link.runUntil(() => this.link.isListening, TIMEOUT_MICROS))
        this.#server.failToStart(
          `does not start: it never listens on port ${launch.port}. Check its options in the scenario`,
        );
    } catch (error) {
      // Don't call `close()`: a subclass's override would use fields that aren't initialized yet.
      this.#server.closeAndWait();
      throw error;
    }
  }

  /** The directory containing the server's `log` file. The caller may put its own files there too. */
  get directory(): string {
    return this.#server.directory;
  }

  /** Advances the time that the server sees on the next request. */
  passTime(micros: Micros): void {
    this.#nowMicros = Math.max(this.#nowMicros, this.link.nowMicros) + micros;
  }

  /** Runs the server until `isDone` returns true. On timeout, throws with the server's name followed by `problem`. */
  waitUntil(isDone: () => boolean, problem = 'has stopped replying'): void {
    if (!this.link.runUntil(isDone, TIMEOUT_MICROS)) this.#server.fail(problem);
    this.followWallClock();
  }

  shutDown(signal: NodeJS.Signals): Image {
    this.link.signal(signal);
    this.waitUntil(() => this.link.exit !== undefined, `does not exit on ${signal}`);
    return this.#server.captureImage();
  }

  /** Kills the server, and removes its directory. */
  close(): void {
    this.#server.closeAndWait();
  }

  protected followWallClock(): void {
    if (this.clock !== 'wall') return;
    const earlierMicros = this.#wallMicros;
    this.#wallMicros = Math.round(wallMillis() * MILLISECOND);
    this.passTime(this.#wallMicros - earlierMicros);
  }

  #exchange(request: ServerRequest): ServerReply {
    const reply = this.#server.exchange(request);
    this.#hasReplied ||= reply.outputs.some(({ bytes }) => bytes !== '');
    if (reply.exit === undefined || reply.exit.code === 0) return reply;
    if (this.#hasReplied) this.#server.fail('failed');
    throw startFailureOf(this.#name, reply.exit, new Set([...this.link.refusedCalls, ...(reply.refusedCalls ?? [])]));
  }
}

/**
 * Runs a setup tool such as `initdb`, and returns the files it created in `/data`. The tool runs deterministically, so
 * rebuilding the cache doesn't change any run. Throws ScenarioError if the tool fails.
 */
export function runTool(server: Installation, [binary, ...args]: readonly string[], image: Image = new Map()): Image {
  const installation = { ...server, binary: binary! };
  const tool = new SupervisedServer({ installation, args, port: 0 }, image, ['--max-busy', `${TOOL_PROCESSOR_MILLIS}`]);
  const clockAt = (monotonicMicros: Micros) => ({
    monotonicMicros,
    wallMicros: START_MICROS - TIMEOUT_MICROS + monotonicMicros,
    syncMicros: 0,
  });
  try {
    let reply = tool.exchange({ operation: 'boot', bytes: encodeIdentity(IDENTITY), ...clockAt(0) });
    while (reply.wakeMicros !== null && reply.wakeMicros < TIMEOUT_MICROS)
      reply = tool.exchange({ operation: 'tick', ...clockAt(reply.wakeMicros) });
    if (reply.exit?.code !== 0)
      tool.failToStart(
        `cannot create its files with ${binary}. ` +
          'Check that its installation is complete, and that every user can read it',
      );
    return tool.captureImage();
  } finally {
    tool.close();
  }
}
