/**
 * A device is an object outside of a simulated process that its program can call, such as the link to a real database
 * server. Only the servers of barksim have one.
 */
import { ContractError, type Micros, type RandomStream, type RuntimeProbe } from '@barksim/sim-core';
import { outsideOfGuests } from './guest/current-guest.ts';
import type { Guest } from './guest/guest.ts';
import { HostNames } from './modules/host-names.ts';

/** Each life of the process gets a new one. The program calls `process[Symbol.for('barksim.device')](input)`. */
export interface Device<Input = any, Output = unknown> {
  /** Runs as code of barksim. An error is one of the harness, and ends the run. */
  handle(input: Input): Output;
}

/** The node of a device. */
export interface DeviceHost {
  readonly name: string;
  readonly random: RandomStream;
  readonly probe: RuntimeProbe;
  monotonicMicros(): Micros;
  /** Since 1970. */
  wallMicros(): number;
  /** Returns the name of the node with this IP address. */
  nameOf(address: string): string | undefined;
  /** Gives the recorded calls of a client the number of the transaction that a batch has begun. */
  noteTransaction(batchId: string, number: number): void;
}

export type CreateDevice = (host: DeviceHost) => Device;

export const DEVICE = Symbol.for('barksim.device');

export function callDevice(guest: Guest, input: unknown): unknown {
  return guest.use(() =>
    outsideOfGuests(() => {
      try {
        return (guest.device ??= guest.options.createDevice!(hostOf(guest))).handle(input);
      } catch (error) {
        // Another error would count as an exception of the node, which is a violation.
        throw error instanceof ContractError
          ? error
          : new ContractError(`${guest.hostName}: ${error}`, { cause: error });
      }
    }),
  );
}

function hostOf(guest: Guest): DeviceHost {
  const { clock, random } = guest.machine.host;
  return {
    name: guest.hostName,
    random,
    probe: guest.probe,
    monotonicMicros: () => clock.monotonic(),
    wallMicros: () => guest.clock.startMillis * 1_000 + clock.wall(),
    nameOf: (address) => new HostNames(guest).nameOf(address),
    noteTransaction: (batchId, number) => guest.activity?.noteTransaction(batchId, number),
  };
}
