/** Finds the ports that a test should wait for: those that the servers are listening on ten seconds after boot. */
import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '@barksim/authoring/internal';
import { FIRST_EPHEMERAL_PORT } from '@barksim/processes';
import { MILLISECOND, MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import type { OpenRun } from '@barksim/sim-core/internal';
import type { Workload } from '../workload/planned-steps.ts';
import { readyOf } from '../workload/test-options.ts';
import { ownGroupsOf } from './traffic.ts';

type Ports = Workload['ports'];

/** How long servers get to open a port. If none is open by then, barksim waits until `LONG_START_MICROS`. */
const START_MICROS: Micros = 10 * SECOND;
const LONG_START_MICROS: Micros = 2 * MINUTE;
const POLL_MICROS: Micros = 10 * MILLISECOND;
/** Once a port opens, we wait for more ports for as long as startup has taken so far, plus this margin. */
const SETTLE_MICROS: Micros = 100 * MILLISECOND;

/** Advances a run while watching for open ports. */
export class PortWatch {
  /** When the set of open ports last changed. */
  lastOpenedMicros: Micros = 0;
  readonly #run: OpenRun;
  readonly #cluster: Cluster;
  readonly #localhost: Readonly<Record<number, string>>;

  constructor(run: OpenRun, { cluster, localhost }: { cluster: Cluster; localhost: Readonly<Record<number, string>> }) {
    this.#run = run;
    this.#cluster = cluster;
    this.#localhost = localhost;
  }

  /**
   * The open ports. A group's name maps to the ports that all its nodes listen on. A node's name maps to the open ports
   * that the scenario's `localhost` option forwards to that node.
   */
  get current(): Ports {
    const { processes } = this.#run;
    const { groups, names } = this.#cluster.roster;
    const found = new Map<string, readonly number[]>();
    for (const [group, ids] of Object.entries(groups)) {
      const [first = [], ...others] = ids.map((id) => processes[names[id]!]?.ports ?? []);
      const shared = first.filter((port) => others.every((ports) => ports.includes(port)));
      const ports = shared.map(Number).filter((port) => port < FIRST_EPHEMERAL_PORT);
      if (ports.length > 0) found.set(group, ports);
    }
    for (const [port, name] of Object.entries(this.#localhost))
      if (processes[name]?.ports.includes(port)) found.set(name, [...(found.get(name) ?? []), Number(port)]);
    return Object.fromEntries(found);
  }

  /** Waits until the servers appear to have started. Returns false if that takes more than ten seconds. */
  waitUntilSettled(): boolean {
    const run = this.#run;
    while (!run.hasFailed && run.nowMicros < START_MICROS) {
      const ports = this.current;
      const settledMicros = this.#haveServers(ports) ? 2 * this.lastOpenedMicros + SETTLE_MICROS : Infinity;
      if (run.nowMicros >= settledMicros) return true;
      const hasChanged = (): boolean => !isDeepStrictEqual(this.current, ports);
      // Each call of `runUntil` takes milliseconds, so this skips the polls that would see no change.
      run.runUntil(Math.min(settledMicros, START_MICROS), hasChanged);
      run.runUntil(Math.max(1, Math.ceil(run.nowMicros / POLL_MICROS)) * POLL_MICROS);
      if (hasChanged()) this.lastOpenedMicros = run.nowMicros;
    }
    return false;
  }

  /** Whether all declared ports are open and one of the user's servers is listening. A database isn't enough. */
  #haveServers(ports: Ports): boolean {
    const cluster = this.#cluster;
    const own = ownGroupsOf(cluster);
    const isReady = (group: string): boolean => {
      const ready = readyOf(cluster, group);
      return ready === undefined || ports[group]?.includes(ready.port) === true;
    };
    const listens = own.length === 0 || own.some((group) => group in ports);
    return listens && Object.keys(cluster.roster.groups).every(isReady);
  }

  /** Runs to the ten-second mark, and returns whether the open ports are unchanged. */
  stayAsTheyAre(): boolean {
    const before = this.current;
    this.#run.runUntil(START_MICROS);
    return !this.#run.hasFailed && isDeepStrictEqual(this.current, before);
  }

  /** Gives the servers their full startup time and returns the open ports. The workload must not be running. */
  waitUntilKnown(): Ports {
    this.#run.runUntil(START_MICROS);
    if (Object.keys(this.current).length === 0) this.#run.runUntil(LONG_START_MICROS);
    return this.current;
  }
}
