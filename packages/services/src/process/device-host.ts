/** The node of a server, as its device sees it. */
import { HostNames, type Guest } from '@barksim/processes';
import type { Micros, RandomStream, RuleFinding, RuntimeProbe } from '@barksim/sim-core';
import { watchedOf } from '../rules/watched-process.ts';

export interface DeviceHost {
  readonly name: string;
  readonly random: RandomStream;
  readonly probe: RuntimeProbe;
  monotonicMicros(): Micros;
  /** Since 1970. */
  wallMicros(): number;
  /** Returns the name of the node with this IP address. */
  nameOf(address: string): string | undefined;
  /** Reports a finding, if its rule is on. `subject` follows the name of the group. */
  report(finding: RuleFinding): void;
}

export function hostOf(guest: Guest): DeviceHost {
  const { clock, random } = guest.machine.host;
  return {
    name: guest.hostName,
    random,
    probe: guest.probe,
    monotonicMicros: () => clock.monotonic(),
    wallMicros: () => guest.clock.startMillis * 1_000 + clock.wall(),
    nameOf: (address) => new HostNames(guest).nameOf(address),
    report: (finding) => watchedOf(guest).report(finding),
  };
}
