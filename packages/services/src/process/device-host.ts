/** The interface through which a real server, or any other `Device`, accesses its simulated node. */
import {
  addressOfNode,
  type FileCall,
  type Guest,
  type ProcessCluster,
  type ProcessContext,
  type ProcessState,
} from '@barksim/processes';
import type { HistoryWriter, Micros, RandomStream, RuleFinding, RuntimeProbe } from '@barksim/sim-core';
import { FileFaults, type FileCallFate } from '../faults/effects/file-faults.ts';
import { watchedOf } from '../watch/watched-process.ts';

/** A server's identity within its scenario. */
export interface ServerPlace extends ProcessContext {
  /** The name of the node. */
  readonly name: string;
  /** The IP addresses of all nodes at the start of a run, by name. */
  readonly addresses: Readonly<Record<string, string>>;
}

export interface DeviceHost {
  readonly name: string;
  readonly place: ServerPlace;
  /** Whether a set of protocol checks, such as `raftKit`, applies to this node's group. */
  readonly hasKit: boolean;
  readonly random: RandomStream;
  readonly probe: RuntimeProbe;
  readonly history: HistoryWriter;
  monotonicMicros(): Micros;
  /** Returns the node's wall-clock time, in microseconds since the Unix epoch. */
  wallMicros(): number;
  /** Returns the name of the node with this IP address. */
  nameOf(address: string): string | undefined;
  /** Returns the current IP addresses of all nodes, by name. */
  listAddresses(): Record<string, string>;
  /** Returns a node's most recent state, even if the node is down. */
  stateOf(name: string): ProcessState;
  /** Whether a node has failed permanently. */
  isLost(name: string): boolean;
  /** Makes a value available to checks, like `expose` in a Node.js program. */
  expose(name: string, read: () => unknown): void;
  /** Reports an operation that is about to change a file, and returns what faults do to it. */
  beginFileCall(call: FileCall): FileCallFate;
  /** Reports a finding if its rule is on. The group name is prepended to `subject`. */
  report(finding: RuleFinding): void;
  /** Marks the next exit as part of normal startup rather than a crash. The node restarts as usual. */
  expectExit(): void;
}

export function listPlaces(group: string, { names, groups }: ProcessCluster): ServerPlace[] {
  const hosts = Object.fromEntries(Object.entries(groups).map(([name, ids]) => [name, ids.map((id) => names[id]!)]));
  const addresses = Object.fromEntries(names.map((name, id) => [name, addressOfNode(id)]));
  return hosts[group]!.map((name, index, peers) => ({ name, index, peers, hosts, addresses }));
}

/** Creates the `DeviceHost` for a node. `places` lists every node in its group. */
export function hostOf(guest: Guest, places: readonly ServerPlace[], hasKit: boolean): DeviceHost {
  const { clock, random, history } = guest.machine.host;
  const fileFaults = new FileFaults(guest);
  return {
    name: guest.hostName,
    place: places.find(({ name }) => name === guest.hostName)!,
    hasKit,
    random,
    history,
    probe: guest.probe,
    monotonicMicros: () => clock.monotonic(),
    wallMicros: () => guest.clock.startMillis * 1_000 + clock.wall(),
    nameOf: (address) => guest.hostNames.nameOf(address),
    listAddresses: () =>
      Object.fromEntries(guest.options.hostNames.map((name, id) => [name, guest.hostNames.addressOf(id)])),
    stateOf: (name) => guest.probe.lastStateOf(guest.options.hostNames.indexOf(name)) as ProcessState,
    isLost: (name) => guest.probe.isLost(guest.options.hostNames.indexOf(name)),
    expose: (name, read) => void guest.exposed.set(name, { read, locate: () => undefined }),
    beginFileCall: (call) => fileFaults.decide(call),
    report: (finding) => watchedOf(guest).report(finding),
    expectExit() {
      watchedOf(guest).isExitExpected = true;
      guest.probe.expectExit();
    },
  };
}
