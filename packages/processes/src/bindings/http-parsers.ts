/**
 * Gives each process its own HTTP parsers, and closes them when it exits. Native code keeps a parser alive until it is
 * closed, which would leak the socket, the process and the whole run.
 *
 * Assumes that Node.js takes every parser from its free list with `alloc`, and returns it with `free`.
 */
import { realModule } from '../confinement/modules.ts';
import { currentGuest } from '../guest/current-guest.ts';
import type { Guest, GuestHandle } from '../guest/guest.ts';
import { memoize } from '../memoize.ts';
import { assumeMembers } from '../node-internals/private-parts.ts';

interface Parser {
  close(): void;
}

interface FreeList {
  ctor(): Parser;
  alloc(): Parser;
  /** Returns whether the pool kept the parser for reuse. */
  free(parser: Parser): boolean;
}

export const parserList: FreeList = realModule('_http_common').parsers;
assumeMembers('_http_common.parsers', parserList, 'ctor', 'alloc', 'free');

const poolOf = memoize((guest: Guest) => new ParserPool(guest), new WeakMap());
const poolsByParser = new WeakMap<Parser, ParserPool>();

class ParserPool implements GuestHandle {
  readonly keepsRunning = false;
  readonly unused: Parser[] = [];
  readonly #all: Parser[] = [];

  constructor(guest: Guest) {
    guest.handles.add(this);
  }

  create(): Parser {
    const parser = parserList.ctor();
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
