/** Finds the ports for which a test waits: those on which the servers listen after ten seconds. */
import { isDeepStrictEqual } from 'node:util';
import type { Cluster } from '@barksim/authoring/internal';
import { FIRST_EPHEMERAL_PORT } from '@barksim/processes';
import { MILLISECOND, MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import type { OpenRun } from '@barksim/sim-core/internal';
import type { Workload } from '../workload/planned-steps.ts';
import { readyOf } from '../workload/test-options.ts';

type Ports = Workload['ports'];

/** Servers get this time to start. They get the long one if none has. */
const START_MICROS: Micros = 10 * SECOND;
const LONG_START_MICROS: Micros = 2 * MINUTE;
const POLL_MICROS: Micros = 10 * MILLISECOND;
/** The ports count as settled after twice the time that the last one has taken, and this. */
const SETTLE_MICROS: Micros = 100 * MILLISECOND;

/** Advances a run, and watches its ports. */
export class PortWatch {
  /** When `waitUntilSettled` has last seen a change. */
  lastOpenedMicros: Micros = 0;
  readonly #run: OpenRun;
  readonly #cluster: Cluster;
  readonly #localhost: Readonly<Record<number, string>>;

  constructor(run: OpenRun, { cluster, localhost }: { cluster: Cluster; localhost: Readonly<Record<number, string>> }) {
    this.#run = run;
    this.#cluster = cluster;
    this.#localhost = localhost;
  }

  /** The ports on which all nodes of a group listen, by group, and the open ports of `localhost`, by node. */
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

  /** Guesses when the servers have started. Returns false if they do not seem to within ten seconds. */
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

  /** Whether all declared ports are open, and one of the user's servers listens. A database alone says little. */
  #haveServers(ports: Ports): boolean {
    const cluster = this.#cluster;
    const own = cluster.serverGroups?.filter((group) => !cluster.readyMadeGroups.includes(group)) ?? [];
    const isReady = (group: string): boolean => {
      const ready = readyOf(cluster, group);
      return ready === undefined || ports[group]?.includes(ready.port) === true;
    };
    const listens = own.length === 0 || own.some((group) => group in ports);
    return listens && Object.keys(cluster.roster.groups).every(isReady);
  }

  /** Continues until ten seconds are over. Returns whether the same ports are open then. */
  stayAsTheyAre(): boolean {
    const before = this.current;
    this.#run.runUntil(START_MICROS);
    return !this.#run.hasFailed && isDeepStrictEqual(this.current, before);
  }

  /** The test process must not be running. */
  waitUntilKnown(): Ports {
    this.#run.runUntil(START_MICROS);
    if (Object.keys(this.current).length === 0) this.#run.runUntil(LONG_START_MICROS);
    return this.current;
  }
}
