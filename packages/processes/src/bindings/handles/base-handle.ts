/**
 * The base class for simulated handles. Node's `net` and `dgram` are built on libuv handles. The handles in this folder
 * provide the same methods, return values and callbacks for simulated connections, so everything above them is Node's
 * own code.
 *
 * Assumes that Node.js doesn't need a native object behind a handle, as long as it is an instance of `TCP`.
 */
import { notSimulated } from '../../errors/not-simulated.ts';
import { binding } from '../../node-internals/private-parts.ts';
import type { Port } from '../../tcp/segment.ts';

const NativeTcp: { prototype: object } = binding('tcp_wrap', 'TCP').TCP;

/** Reports an address to Node.js, and returns the status for success. */
export function writeAddress(output: object, address: string, port: Port): number {
  Object.assign(output, { address, port, family: address.includes(':') ? 'IPv6' : 'IPv4' });
  return 0;
}

export class BaseHandle {
  #isReferenced = true;

  hasRef(): boolean {
    return this.#isReferenced;
  }

  ref(): void {
    this.#isReferenced = true;
  }

  unref(): void {
    this.#isReferenced = false;
  }

  open(): never {
    return notSimulated('a socket from a file descriptor', 'give it a port or a path')();
  }

  getAsyncId(): number {
    return 0;
  }

  getProviderType(): number {
    return 0;
  }
}

/**
 * Makes `handle instanceof TCP` true, because Node.js checks for it. Hides the inherited native methods and accessors,
 * which only work on native objects.
 */
function inheritFromNativeTcp(): void {
  const { prototype } = BaseHandle;
  const hidden = { value: undefined, writable: true, configurable: true };
  for (let each = NativeTcp.prototype; each !== Object.prototype; each = Object.getPrototypeOf(each) as object)
    for (const name of Object.getOwnPropertyNames(each))
      if (!(name in prototype)) Object.defineProperty(prototype, name, hidden);
  Object.setPrototypeOf(prototype, NativeTcp.prototype);
}

// Inside a `node:vm` context, a run would replace that context's globals rather than the ones Node's modules use, so
// processes could reach the real clock and network.
if (!(NativeTcp.prototype instanceof Object))
  throw new Error(
    "barksim cannot be loaded in a node:vm context, which is where Jest and Vitest's vmThreads pool run tests. " +
      "Instead of importing the scenario in your test, import { assertHolds } from 'barksim/jest' and pass it the " +
      "scenario's name or file: assertHolds('sim/store.sim.ts')",
  );
inheritFromNativeTcp();
