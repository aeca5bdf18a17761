/** The node of a server, as its device sees it. */
import {
  addressOfNode,
  HostNames,
  type Guest,
  type ProcessCluster,
  type ProcessContext,
  type ProcessState,
} from '@barksim/processes';
import type { HistoryWriter, Micros, RandomStream, RuleFinding, RuntimeProbe } from '@barksim/sim-core';
import { watchedOf } from '../watch/watched-process.ts';

/** The place of a server's node in its scenario. */
export interface ServerPlace extends ProcessContext {
  /** The name of the node. */
  readonly name: string;
  /** The IP addresses of all nodes at the start of a run, by name. */
  readonly addresses: Readonly<Record<string, string>>;
}

export interface DeviceHost {
  readonly name: string;
  readonly place: ServerPlace;
  /** Whether a kit, such as `raftKit`, checks the node's group. */
  readonly hasKit: boolean;
  readonly random: RandomStream;
  readonly probe: RuntimeProbe;
  readonly history: HistoryWriter;
  monotonicMicros(): Micros;
  /** Since 1970. */
  wallMicros(): number;
  /** Returns the name of the node with this IP address. */
  nameOf(address: string): string | undefined;
  /** Returns the current IP addresses of all nodes, by name. */
  listAddresses(): Record<string, string>;
  /** Returns the state of the last life of a node. */
  stateOf(name: string): ProcessState;
  /** Shows a value to checks, like `expose` in a Node.js program. */
  expose(name: string, read: () => unknown): void;
  /** Reports a finding, if its rule is on. `subject` follows the name of the group. */
  report(finding: RuleFinding): void;
  /** Declares that the coming exit is part of a normal start, and not a crash. The node restarts as usual. */
  expectExit(): void;
}

export function listPlaces(group: string, { names, groups }: ProcessCluster): ServerPlace[] {
  const hosts = Object.fromEntries(Object.entries(groups).map(([name, ids]) => [name, ids.map((id) => names[id]!)]));
  const addresses = Object.fromEntries(names.map((name, id) => [name, addressOfNode(id)]));
  return hosts[group]!.map((name, index, peers) => ({ name, index, peers, hosts, addresses }));
}

/** `places` are those of the node's group. */
export function hostOf(guest: Guest, places: readonly ServerPlace[], hasKit: boolean): DeviceHost {
  const { clock, random, history } = guest.machine.host;
  return {
    name: guest.hostName,
    place: places.find(({ name }) => name === guest.hostName)!,
    hasKit,
    random,
    history,
    probe: guest.probe,
    monotonicMicros: () => clock.monotonic(),
    wallMicros: () => guest.clock.startMillis * 1_000 + clock.wall(),
    nameOf: (address) => new HostNames(guest).nameOf(address),
    listAddresses: () =>
      Object.fromEntries(guest.options.hostNames.map((name, id) => [name, new HostNames(guest).addressOf(id)])),
    stateOf: (name) => guest.probe.lastStateOf(guest.options.hostNames.indexOf(name)) as ProcessState,
    expose: (name, read) => void guest.exposed.set(name, { read, locate: () => undefined }),
    report: (finding) => watchedOf(guest).report(finding),
    expectExit() {
      watchedOf(guest).isExitExpected = true;
      guest.probe.expectExit();
    },
  };
}
