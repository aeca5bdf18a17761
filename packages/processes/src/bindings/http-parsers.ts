/**
 * Gives each process its own HTTP parsers, and closes them when it exits. Native code keeps a parser alive until it is
 * closed, which would leak the socket, the process and the whole run. The parsers also run ticks where Node's would.
 *
 * Assumes that Node.js takes every parser from its free list with `alloc`, and returns it with `free`.
 */
import type { Socket } from 'node:net';
import { realModule } from '../confinement/modules.ts';
import { currentGuest } from '../guest/current-guest.ts';
import type { Guest, GuestHandle } from '../guest/guest.ts';
import { memoize } from '../memoize.ts';
import { assumeMembers } from '../node-internals/private-parts.ts';
import { ConnectionHandle } from './handles/connection-handle.ts';

interface Parser {
  readonly socket: (Socket & { readonly server?: object | null; readonly _handle?: unknown }) | null;
  close(): void;
  [callback: number]: (body: Buffer) => void;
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
assumeMembers('HTTPParser', HTTPParser, 'kOnBody');

/**
 * A real server's parser reads from its socket directly, so ticks and promise reactions run after each part of a body,
 * before the request is complete. That decides, for example, which async context its `end` event has.
 */
function runTicksAfterBody(parser: Parser, guest: Guest): void {
  const onBody = parser[HTTPParser.kOnBody]!;
  parser[HTTPParser.kOnBody] = (body) => {
    onBody.call(parser, body);
    const { socket } = parser;
    // Node.js stops reading directly once the program listens for the socket's data.
    if (!socket?.server || socket.listenerCount('data') > 1) return;
    // If the data came from the socket's buffer, a tick could reenter the parser with more data or with the end.
    if (socket._handle instanceof ConnectionHandle && socket._handle.isDelivering) guest.enter(() => {});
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
    runTicksAfterBody(parser, this.#guest);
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
