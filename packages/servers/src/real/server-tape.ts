/**
 * The requests that one node has made to its real server during a run, and the replies. The state of a server follows from
 * its requests. So a recorded tape can replace the server, and repeating the requests restores any of its states.
 */
import zlib from 'node:zlib';
import { ScenarioError, shortHash, StaleTapeError, withoutGuards, type Tape } from '@barksim/sim-core/internal';
import type { Image } from './image.ts';
import {
  ScheduledServer,
  summarizeInput,
  type Launch,
  type ServerReply,
  type ServerRequest,
} from './scheduled-server.ts';
import { ServerError } from './server-error.ts';
import type { Exchange } from './server-link.ts';

/** A server as a scenario defines it. */
export interface ServerSetup {
  /** A digest of the options and files that decide its replies. It needs no installed server. */
  readonly digest: string;
  /** Finds the program, and builds the image unless the cache has it. Throws ScenarioError if that fails. */
  prepare(): { readonly launch: Launch; readonly image: Image };
  /** Removes from the output what tells about the real machine. */
  clean?(bytes: string): string;
}

interface Entry {
  readonly request: ServerRequest;
  readonly reply: ServerReply;
}

/** A tape in a failure file, as compressed JSON. Of each request, it has only a hash. */
interface Recorded {
  readonly digest: string;
  /** Such as `PostgreSQL 16.4`. */
  readonly server: string | undefined;
  readonly entries: readonly (readonly [request: string, reply: ServerReply])[];
}

/** By setup and node. They last as long as the thread. */
const instances = new Map<string, Instance>();

export class ServerTape implements Tape {
  readonly #setup: ServerSetup;
  readonly #node: string;
  readonly #entries: Entry[] = [];
  /** Empty once the run has left it. */
  #recorded: Recorded['entries'];
  /** The number of entries that come from the recorded tape. */
  #playedCount = 0;
  /** The name of the server that has given the replies. */
  #server: string | undefined;

  constructor(setup: ServerSetup, node: string, recorded: string | undefined) {
    this.#setup = setup;
    this.#node = node;
    const { digest, server, entries = [] } = recorded === undefined ? {} : withoutGuards(() => decode(recorded, node));
    this.#recorded = digest === setup.digest ? entries : [];
    this.#server = server;
  }

  readonly exchange: Exchange = (request) => {
    const reply = this.#play(request) ?? this.#catchUp().exchange(request);
    this.#entries.push({ request, reply });
    return reply;
  };

  /** Calls `use` with the server as it is now. Its requests are not part of the run. */
  branch<Result>(use: (exchange: Exchange) => Result): Result {
    const instance = this.#catchUp();
    instance.owner = undefined;
    return use((request) => instance.exchange(request));
  }

  save(): string {
    const entries = this.#entries.map(({ request, reply }) => [hashOf(request), reply] as const);
    const recorded: Recorded = { digest: this.#setup.digest, server: this.#server, entries };
    return zlib.gzipSync(JSON.stringify(recorded)).toString('base64');
  }

  listOutputs(): string[] {
    return this.#entries.flatMap(({ reply }) => reply.outputs.map(({ bytes }) => bytes));
  }

  #play(request: ServerRequest): ServerReply | undefined {
    const [hash, reply] = this.#recorded[this.#entries.length] ?? [];
    if (hash !== undefined && hash === hashOf(request)) this.#playedCount += 1;
    else this.#recorded = [];
    return this.#recorded.length > 0 ? reply : undefined;
  }

  /** Returns the real server, after it has got all requests so far. */
  #catchUp(): Instance {
    const key = `${this.#setup.digest} ${this.#node}`;
    const known = instances.get(key);
    if (known?.owner === this && known.entries.length === this.#entries.length) return known;
    const instance =
      known?.server.isUsable === true ? known.reset() : withoutGuards(() => replaceInstance(key, this.#setup));
    for (const [position, { request, reply }] of this.#entries.entries()) {
      if (isSame(instance.exchange(request), reply)) continue;
      if (position >= this.#playedCount) throw instance.nondeterministic();
      const problem = `the failure file has the replies of ${this.#server ?? 'another server'} for ${this.#node}`;
      const remedy = 'Use the same build, or remove `tapes` from the file to run its plan with this one';
      throw new StaleTapeError(`${problem}, and the installed ${instance.name} replies differently. ${remedy}`);
    }
    this.#server = instance.name;
    instance.owner = this;
    return instance;
  }
}

function replaceInstance(key: string, setup: ServerSetup): Instance {
  const known = instances.get(key);
  instances.delete(key);
  known?.server.close();
  instances.set(key, new Instance(setup));
  return instances.get(key)!;
}

/** A real server, which serves one run after the other. */
class Instance {
  readonly name: string;
  readonly server: ScheduledServer;
  /** The tape whose requests it has got. */
  owner: ServerTape | undefined = undefined;
  /** Since the last reset. */
  entries: Entry[] = [];
  /** Those of the run before, as long as this run has made the same requests. */
  #earlier: readonly Entry[] = [];
  readonly #setup: ServerSetup;

  constructor(setup: ServerSetup) {
    const { launch, image } = setup.prepare();
    this.name = launch.installation.name;
    this.server = new ScheduledServer(launch, image);
    this.#setup = setup;
  }

  reset(): this {
    this.owner = undefined;
    this.#earlier = this.entries;
    this.entries = [];
    this.server.reset();
    return this;
  }

  /** Campaigns run each failing seed and a sample of the others twice. Every byte of the server must be the same then. */
  exchange(request: ServerRequest): ServerReply {
    const reply = this.server.exchange(request);
    for (const output of reply.outputs) output.bytes = this.#setup.clean?.(output.bytes) ?? output.bytes;
    const earlier = this.#earlier[this.entries.length];
    this.entries.push({ request, reply });
    if (earlier === undefined || !isSame(earlier.request, request)) this.#earlier = [];
    else if (!isSame(earlier.reply, reply)) throw this.nondeterministic();
    return reply;
  }

  nondeterministic(): ServerError {
    const { bytes = '' } = this.entries.findLast(({ request }) => request.operation === 'send')?.request ?? {};
    const input = summarizeInput(bytes);
    const cause = 'An extension or a query may read the real machine, such as its files or its memory';
    return new ServerError(
      `${this.name} is not deterministic: it replies differently to "${input}" in two equal runs. ${cause}`,
    );
  }
}

function decode(text: string, node: string): Partial<Recorded> {
  try {
    return JSON.parse(zlib.gunzipSync(Buffer.from(text, 'base64')).toString()) as Recorded;
  } catch {
    throw new ScenarioError(
      `the tape of ${node} is broken: restore the failure file, or remove its \`tapes\``,
      undefined,
    );
  }
}

function hashOf(request: ServerRequest): string {
  return shortHash(JSON.stringify(request));
}

function isSame(left: object, right: object): boolean {
  return JSON.stringify(left) === JSON.stringify(right);
}
