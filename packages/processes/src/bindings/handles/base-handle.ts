/**
 * What all handles share. Node's `net` and `dgram` use handles of libuv. The handles in this folder have the same methods,
 * return values and callbacks, over simulated connections. Everything above is Node's own code.
 *
 * Assumes that Node.js needs no native object behind a handle, as long as it is an instance of `TCP`.
 */
import { notSimulated } from '../../errors/not-simulated.ts';
import type { Guest } from '../../guest/guest.ts';
import type { HostNames } from '../../guest/host-names.ts';
import { binding } from '../../node-internals/private-parts.ts';
import type { Port } from '../../tcp/segment.ts';
import type { TcpStack } from '../../tcp/tcp-stack.ts';
import type { UdpStack } from '../../udp/udp-stack.ts';

const NativeTcp: { prototype: object } = binding('tcp_wrap', 'TCP').TCP;

/** Everything that handles of a process use. */
export interface HandleContext {
  readonly guest: Guest;
  readonly tcp: TcpStack;
  readonly udp: UdpStack;
  readonly hostNames: HostNames;
}

/** Where Node.js wants the address of a socket. */
export interface AddressOutput {
  address?: string;
  port?: Port;
  family?: string;
}

/** The methods that all handles share. */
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
 * Makes `handle instanceof TCP` hold, because Node checks it. Hides all native methods and accessors, which do not work
 * with other objects.
 */
function inheritFromNativeTcp(): void {
  const { prototype } = BaseHandle;
  const hidden = { value: undefined, writable: true, configurable: true };
  for (let each = NativeTcp.prototype; each !== Object.prototype; each = Object.getPrototypeOf(each) as object)
    for (const name of Object.getOwnPropertyNames(each))
      if (!(name in prototype)) Object.defineProperty(prototype, name, hidden);
  Object.setPrototypeOf(prototype, NativeTcp.prototype);
}

// In another context, the modules of Node.js use other globals than those that a run replaces. A process would then
// reach the real clock and network.
if (!(NativeTcp.prototype instanceof Object))
  throw new Error(
    "barksim cannot be loaded in a context of node:vm, in which jest and vitest's vmThreads run their tests. " +
      "Do not import the scenario in the test. Import { assertHolds } from 'barksim/jest', and pass the name or the file " +
      "of the scenario: assertHolds('sim/store.sim.ts')",
  );
inheritFromNativeTcp();
