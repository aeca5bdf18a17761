/**
 * Named random streams, all derived from the seed of the run. A stream depends only on the seed and its name, not on
 * the other streams. Drawing from one stream therefore never changes another.
 */
import seedrandom from 'seedrandom';
import { Stream, type RandomStream, type StreamState } from './stream.ts';

export interface RandomStreams {
  /** The run's seed. Campaigns use consecutive integers. */
  readonly seed: string;
  /** Returns the stream with this name. Later calls return the same stream, which continues where it left off. */
  stream(name: string): RandomStream;
}

/**
 * Hashes a seed into 128 bits. seedrandom repeats short keys, so "2", "22" and "222" would be the same seed without a
 * length prefix. It also ignores the high byte of each character, so those bytes are appended.
 */
function rootState(seed: string): StreamState {
  if (recent?.seed === seed) return recent.state;
  const generator = seedrandom(`${seed.length}:${seed}${highBytes(seed)}`);
  recent = { seed, state: [generator.int32(), generator.int32(), generator.int32(), generator.int32()] };
  return recent.state;
}

/** Caches the last seed's hash, because seedrandom is slow to initialize and each run needs the hash twice. */
let recent: { readonly seed: string; readonly state: StreamState } | undefined;

/** Returns the high byte of each character, or an empty string if all are 0. */
function highBytes(text: string): string {
  const bytes = Array.from({ length: text.length }, (_, i) => text.charCodeAt(i) >>> 8);
  return bytes.every((byte) => byte === 0) ? '' : String.fromCharCode(...bytes);
}

/** Derives a stream's initial state from the seed's hash and the stream's name. */
function deriveState(root: StreamState, name: string): StreamState {
  let [a, b, c, d] = root as [number, number, number, number];
  for (let i = 0; i < name.length; i += 1) {
    const code = name.charCodeAt(i);
    a = b ^ Math.imul(a ^ code, 597399067);
    b = c ^ Math.imul(b ^ code, 2869860233);
    c = d ^ Math.imul(c ^ code, 951274213);
    d = a ^ Math.imul(d ^ code, 2716044179);
  }
  a = finalize(a ^ name.length);
  b = finalize(b ^ a);
  c = finalize(c ^ b);
  d = finalize(d ^ c);
  // xoroshiro128+ can't start from an all-zero state.
  if ((a | b | c | d) === 0) d = 1;
  return [a, b, c, d];
}

function finalize(hash: number): number {
  let h = hash;
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}

export class SeededStreams implements RandomStreams {
  readonly seed: string;
  readonly #firstRoot: StreamState;
  #root: StreamState;
  readonly #streams = new Map<string, Stream>();

  constructor(seed: string) {
    this.seed = seed;
    this.#firstRoot = rootState(seed);
    this.#root = this.#firstRoot;
  }

  stream(name: string): Stream {
    let stream = this.#streams.get(name);
    if (stream === undefined) {
      stream = this.create(name);
      this.#streams.set(name, stream);
    }
    return stream;
  }

  /** Creates an untracked stream that the caller must save and reseed. This is cheaper when there are many streams. */
  create(name: string): Stream {
    return new Stream(deriveState(this.#root, name));
  }

  /** Returns a fresh stream that ignores `reseed`, so that a value drawn from it can be recomputed at any time. */
  fromOriginalSeed(name: string): Stream {
    return new Stream(deriveState(this.#firstRoot, name));
  }

  /** Restarts every stream from a new seed. Existing references stay valid. */
  reseed(seed: string): void {
    this.#root = rootState(seed);
    for (const [name, stream] of this.#streams) stream.load(deriveState(this.#root, name));
  }

  save() {
    return { root: this.#root, streams: Array.from(this.#streams, ([name, stream]) => [name, stream.save()] as const) };
  }

  /** Restores the saved streams in place, so that existing references stay valid. */
  load({ root, streams }: ReturnType<SeededStreams['save']>): void {
    this.#root = root;
    for (const [name, state] of streams) this.stream(name).load(state);
  }
}
