/**
 * Node's `zlib` compresses on the real thread pool, so its work wouldn't finish until after the run. During a run, its
 * native objects therefore do the work synchronously and only defer the callback.
 *
 * Assumes that `write` and `writeSync` take the same arguments, and that the only function passed to `init` is the
 * callback.
 */
import zlib from 'node:zlib';
import { findCurrentGuest } from '../guest/current-guest.ts';
import { callBackLater } from '../guest/thread-pool.ts';
import { binding } from '../node-internals/private-parts.ts';
import { internalBinding } from './internal-modules.ts';
import { IS_LINUX_X64 } from './linux-modules.ts';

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

function simulate(original: Compressor): Partial<Compressor> {
  const { init, write } = original;
  return {
    ...(!IS_LINUX_X64 && { writeSync: writingUnixHeaders(original) }),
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

const GZIP_SYSTEM_OFFSET = 9;
const UNIX = 3;

/** Returns a `writeSync` whose gzip headers say that they were written on Unix, as they would on Linux. */
function writingUnixHeaders({ writeSync }: Compressor): Method {
  const { owner_symbol: owner } = internalBinding('symbols');
  const started = new WeakSet<Compressor>();
  return function (...args) {
    writeSync.apply(this, args);
    if (started.has(this) || !(Reflect.get(this, owner) instanceof zlib.Gzip)) return;
    started.add(this);
    // The first write always outputs the whole header.
    const [output, offset] = args.slice(4) as [Buffer, number];
    output[offset + GZIP_SYSTEM_OFFSET] = UNIX;
  };
}

const { gzipSync } = zlib;

/** Without options, `gzipSync` creates no `Gzip` object, so `writingUnixHeaders` wouldn't recognize its output. */
export const GZIP_WITH_OPTIONS = { gzipSync: (data: zlib.InputType, options = {}): Buffer => gzipSync(data, options) };

/** The prototype of each native compressor class, paired with its replacement methods. */
export const SIMULATED_COMPRESSORS = Object.values(
  binding<Record<string, { prototype?: Compressor }>>('zlib', 'Zlib'),
).flatMap(({ prototype }) =>
  prototype === undefined || !('writeSync' in prototype) ? [] : [[prototype, simulate(prototype)] as const],
);
