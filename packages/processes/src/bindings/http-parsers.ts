/**
 * Gives each process its own HTTP parsers, and closes them when it exits. Native code keeps a parser alive until it is
 * closed, which would leak the socket, the process and the whole run. A server's parser also reads from its handle.
 *
 * Assumes that Node.js takes every parser from its free list with `alloc`, and returns it with `free`, and that a
 * server calls `consume` if the handle has `isStreamBase` set.
 */
import { realModule } from '../confinement/modules.ts';
import { currentGuest } from '../guest/current-guest.ts';
import type { Guest, GuestHandle } from '../guest/guest.ts';
import { memoize } from '../memoize.ts';
import { assumeMembers } from '../node-internals/private-parts.ts';
import type { StreamHandle } from './handles/stream-handle.ts';

interface Parser {
  execute(bytes: Buffer): number | Error;
  consume(handle: StreamHandle): void;
  unconsume(): void;
  getCurrentBuffer(): Buffer | undefined;
  close(): void;
  [callback: number]: ((argument: unknown) => void) | null;
}

interface FreeList {
  ctor(): Parser;
  alloc(): Parser;
  /** Returns whether the pool kept the parser for reuse. */
  free(parser: Parser): boolean;
}

export const parserList: FreeList = realModule('_http_common').parsers;
assumeMembers('_http_common.parsers', parserList, 'ctor', 'alloc', 'free');

const { HTTPParser } = realModule('_http_common');
assumeMembers('HTTPParser', HTTPParser, 'kOnBody', 'kOnExecute');

/** Thrown through the native parser to stop it. The tick's own error has already been handled, in its async context. */
const TICK_FAILED = new Error('a tick failed while a request was being parsed');

/**
 * Replaces the native methods with which a server's parser reads from a handle, bypassing the socket's buffer. A paused
 * request therefore stops all reading, and the server doesn't notice a half-close until the request resumes.
 *
 * Ticks and promise reactions run after each part of a body that is read this way, before the request is complete. That
 * decides, for example, which async context its `end` event has. If a tick throws, the parser abandons that read.
 */
function readDirectly(parser: Parser, guest: Guest): void {
  let source: StreamHandle | undefined;
  let current: Buffer | undefined;
  const parse = (bytes: Buffer): void => {
    current = Buffer.from(new Uint8Array(bytes).buffer);
    try {
      const result = parser.execute(current);
      parser[HTTPParser.kOnExecute]?.(result);
    } catch (error) {
      if (error !== TICK_FAILED) throw error;
    } finally {
      current = undefined;
    }
  };
  parser.consume = (handle) => {
    source = handle;
    source.consumer = parse;
  };
  parser.unconsume = () => {
    if (source?.consumer === parse) source.consumer = undefined;
    source = undefined;
  };
  parser.getCurrentBuffer = () => current;
  const onBody = parser[HTTPParser.kOnBody]!;
  parser[HTTPParser.kOnBody] = (body) => {
    onBody.call(parser, body);
    if (current !== undefined && !guest.runTicks()) throw TICK_FAILED;
  };
}

const poolOf = memoize((guest: Guest) => new ParserPool(guest), new WeakMap());
const poolsByParser = new WeakMap<Parser, ParserPool>();

class ParserPool implements GuestHandle {
  readonly keepsRunning = false;
  readonly unused: Parser[] = [];
  readonly #all: Parser[] = [];
  readonly #guest: Guest;

  constructor(guest: Guest) {
    this.#guest = guest;
    guest.handles.add(this);
  }

  create(): Parser {
    const parser = parserList.ctor();
    readDirectly(parser, this.#guest);
    this.#all.push(parser);
    poolsByParser.set(parser, this);
    return parser;
  }

  dispose(): void {
    for (const parser of this.#all) parser.close();
  }
}

/** During a run, these replace the methods of Node's global HTTP parser pool, so that each process has its own. */
export const SIMULATED_PARSER_LIST: Pick<FreeList, 'alloc' | 'free'> = {
  alloc() {
    const pool = poolOf(currentGuest());
    return pool.unused.pop() ?? pool.create();
  },
  free: (parser) => poolsByParser.get(parser)?.unused.push(parser) !== undefined,
};
