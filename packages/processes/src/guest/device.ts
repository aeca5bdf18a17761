/**
 * A device is an object outside of a simulated process that its program can call, such as the link to a real database
 * server. Only the servers of barksim have one.
 */
import { ContractError } from '@barksim/sim-core';
import { OutsideError } from '@barksim/sim-core/internal';
import { outsideOfGuests } from './current-guest.ts';
import type { Guest } from './guest.ts';

/** Each life of the process gets a new one. The program calls `process[Symbol.for('barksim.device')](input)`. */
export interface Device<Input = any, Output = unknown> {
  /** Runs as code of barksim. An error is one of the harness, and ends the run. */
  handle(input: Input): Output;
}

export type CreateDevice = (guest: Guest) => Device;

export const DEVICE = Symbol.for('barksim.device');

export function callDevice(guest: Guest, input: unknown): unknown {
  return asHarness(guest, () => (guest.device ??= guest.options.createDevice!(guest)).handle(input));
}

/** Runs `body` as code of barksim, on behalf of a running process. An error ends the run. */
export function asHarness<Result>(guest: Guest, body: () => Result): Result {
  return guest.use(() =>
    outsideOfGuests(() => {
      try {
        return body();
      } catch (error) {
        // Another error would count as an exception of the node, which is a violation.
        throw error instanceof ContractError
          ? error
          : new OutsideError(`${guest.hostName}: ${error}`, { cause: error });
      }
    }),
  );
}
