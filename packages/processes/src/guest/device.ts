/**
 * A device is an object outside the simulated process that the program can call into, such as the connection to a real
 * database server. Only barksim's own servers use devices.
 */
import { ContractError } from '@barksim/sim-core';
import { OutsideError } from '@barksim/sim-core/internal';
import { outsideOfGuests } from './current-guest.ts';
import type { Guest } from './guest.ts';

/** A program's link to a real server, recreated on restart. Called as `process[Symbol.for('barksim.device')](…)`. */
export interface Device<Input = any, Output = unknown> {
  /** Runs outside the simulated process. If it throws, the run aborts with a harness error. */
  handle(input: Input): Output;
}

export type CreateDevice = (guest: Guest) => Device;

export const DEVICE = Symbol.for('barksim.device');

/** The method of a socket's `_handle` that tells a device's program when the peer has received its output. */
export const WHEN_ACKNOWLEDGED = Symbol.for('barksim.whenAcknowledged');

/** The method of a socket's `_handle` that reports a failed connection, even if the socket is no longer reading. */
export const WHEN_BROKEN = Symbol.for('barksim.whenBroken');

/** The method of a socket's `_handle` that applies the timeouts which a real server has set on its own socket. */
export const SET_TIMEOUTS = Symbol.for('barksim.setTimeouts');

export function callDevice(guest: Guest, input: unknown): unknown {
  return asHarness(guest, () => (guest.device ??= guest.options.createDevice!(guest)).handle(input));
}

/** Runs `body` outside the simulation on behalf of a process. If it throws, the run aborts. */
export function asHarness<Result>(guest: Guest, body: () => Result): Result {
  return guest.use(() =>
    outsideOfGuests(() => {
      try {
        return body();
      } catch (error) {
        // Any other type of error would be blamed on the node and reported as a violation.
        throw error instanceof ContractError
          ? error
          : new OutsideError(`${guest.hostName}: ${error}`, { cause: error });
      }
    }),
  );
}
