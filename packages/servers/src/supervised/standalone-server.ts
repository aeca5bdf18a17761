/** A real server under the supervisor, outside of any simulation. Its clock moves only when the caller moves it. */
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import { HOUR, MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import type { Image } from './image.ts';
import type { Installation } from './installation.ts';
import type { Launch } from './launch.ts';
import { startFailureOf } from './server-error.ts';
import { ServerLink } from './server-link.ts';
import { SupervisedServer } from './supervised-server.ts';
import { encodeIdentity, type Identity, type ServerReply, type ServerRequest } from './supervisor-messages.ts';

/** The dates in an image are before the start of a run. */
const START_MICROS = DEFAULT_START_MILLIS * MILLISECOND - HOUR;
/** The virtual time that a boot or a shutdown may take. */
const PATIENCE_MICROS = 120 * SECOND;
/** Unlike a server, a tool never rests. */
const TOOL_PROCESSOR_MILLIS = 600_000;
const IDENTITY: Identity = { name: 'server', addresses: { server: '10.0.0.1' } };

interface StandaloneOptions {
  readonly seed?: number;
  /** Default: a clock that starts before the start of a run. */
  readonly readWallMicros?: () => number;
}

/** Its methods and its link throw ServerError if the server fails, or ScenarioError if it refuses to start. */
export class StandaloneServer {
  readonly link: ServerLink;
  readonly #server: SupervisedServer;
  readonly #name: string;
  /** MySQL listens before it has checked all its settings. */
  #hasReplied = false;
  #nowMicros: Micros = 0;

  /** Boots the server, and runs it until it listens on its main port. */
  constructor(launch: Launch, image: Image, { seed = 0, readWallMicros }: StandaloneOptions = {}) {
    this.#server = new SupervisedServer(launch, image);
    this.#name = launch.installation.name;
    this.link = new ServerLink({
      exchange: (request) => this.#exchange(request),
      readClock: () => ({
        monotonicMicros: this.#nowMicros,
        wallMicros: readWallMicros?.() ?? START_MICROS + this.#nowMicros,
        syncMicros: 0,
      }),
      identity: IDENTITY,
      port: launch.port,
    });
    try {
      this.link.boot(seed);
      if (!this.link.runUntil(() => this.link.isListening, PATIENCE_MICROS))
        this.#server.failToStart(
          `does not start: it never listens on port ${launch.port}. Check its options in the scenario`,
        );
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** Also has room for files of the caller. */
  get directory(): string {
    return this.#server.directory;
  }

  /** Moves the clock of the next request. */
  passTime(micros: Micros): void {
    this.#nowMicros = Math.max(this.#nowMicros, this.link.nowMicros) + micros;
  }

  /** Runs the server until `isDone` returns true. In the error, `problem` follows the name of the server. */
  waitUntil(isDone: () => boolean, problem: string): void {
    if (!this.link.runUntil(isDone, PATIENCE_MICROS)) this.#server.fail(problem);
  }

  /** Returns the files that the server leaves. */
  shutDown(signal: NodeJS.Signals): Image {
    this.link.signal(signal);
    this.waitUntil(() => this.link.exit !== undefined, `does not end at ${signal}`);
    return this.#server.captureImage();
  }

  /** Kills the server, and removes its directory. */
  close(): void {
    this.#server.closeAndWait();
  }

  #exchange(request: ServerRequest): ServerReply {
    const reply = this.#server.exchange(request);
    this.#hasReplied ||= reply.outputs.some(({ bytes }) => bytes !== '');
    const hasFailed = (reply.exit?.code ?? 0) !== 0;
    if (hasFailed && !this.#hasReplied)
      throw startFailureOf(
        this.#name,
        reply.exit!,
        new Set([...this.link.refusedCalls, ...(reply.refusedCalls ?? [])]),
      );
    if (hasFailed) this.#server.fail('has failed');
    return reply;
  }
}

/**
 * Runs a tool that creates the files of a server in `/data`, and returns them. Under the supervisor, they are the same each
 * time, so a seed does not depend on the cache. Throws ScenarioError if the tool fails.
 */
export function runTool(server: Installation, [binary, ...args]: readonly string[], image: Image = new Map()): Image {
  const installation = { ...server, binary: binary! };
  const tool = new SupervisedServer({ installation, args, port: 0 }, image, ['--patience', `${TOOL_PROCESSOR_MILLIS}`]);
  const clockAt = (monotonicMicros: Micros) => ({
    monotonicMicros,
    wallMicros: START_MICROS - PATIENCE_MICROS + monotonicMicros,
    syncMicros: 0,
  });
  try {
    let reply = tool.exchange({ operation: 'boot', bytes: encodeIdentity(IDENTITY), ...clockAt(0) });
    while (reply.wakeMicros !== null && reply.wakeMicros < PATIENCE_MICROS)
      reply = tool.exchange({ operation: 'tick', ...clockAt(reply.wakeMicros) });
    if (reply.exit?.code !== 0)
      tool.failToStart(
        `cannot create its files with ${binary}. Check that its installation is complete, and that every user can read it`,
      );
    return tool.captureImage();
  } finally {
    tool.close();
  }
}
