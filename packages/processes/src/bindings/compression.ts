/**
 * Node's `zlib` compresses on the real thread pool, so its work wouldn't finish until after the run. During a run, its
 * native objects therefore do the work synchronously and only defer the callback.
 *
 * Assumes that `write` and `writeSync` take the same arguments, and that the only function passed to `init` is the
 * callback.
 */
import { findCurrentGuest } from '../guest/current-guest.ts';
import { callBackLater } from '../guest/thread-pool.ts';
import { binding } from '../node-internals/private-parts.ts';

type Method = (this: Compressor, ...args: unknown[]) => void;

interface Compressor {
  init: Method;
  write: Method;
  writeSync: Method;
  /** The error callback, which Node's `zlib` assigns. */
  onerror: Method;
}

/** The Node.js callback that each native object invokes after a write. */
const callbacks = new WeakMap<Compressor, Method>();

function simulate({ init, write }: Compressor): Pick<Compressor, 'init' | 'write'> {
  return {
    init(...args) {
      callbacks.set(this, args.find((each) => typeof each === 'function') as Method);
      init.apply(this, args);
    },
    write(...args) {
      const guest = findCurrentGuest();
      if (guest === null) return write.apply(this, args);
      const { onerror } = this;
      let finish = (): void => callbacks.get(this)!.call(this);
      this.onerror = (...error) => (finish = () => onerror.apply(this, error));
      this.writeSync(...args);
      this.onerror = onerror;
      callBackLater(guest, finish);
    },
  };
}

/** The prototype of each native compressor class, paired with its replacement methods. */
export const SIMULATED_COMPRESSORS = Object.values(
  binding<Record<string, { prototype?: Compressor }>>('zlib', 'Zlib'),
).flatMap(({ prototype }) =>
  prototype === undefined || !('writeSync' in prototype) ? [] : [[prototype, simulate(prototype)] as const],
);
