/** The fields that services add to the status of a process, for the profile of a scenario. */
import type { Timeout } from '@barksim/processes';
import type { Micros, ProcessStatus, RuntimeProbe, RunReport } from '@barksim/sim-core';

/** The probe of a service during the profiling run. */
export interface ProfilingProbe extends RuntimeProbe {
  /** Reports a response of the program to a route such as `GET /orders/*`. */
  watchAnswer?(route: string, isError: boolean): void;
  /** Reports a line of the output, without its credentials. */
  watchLine?(line: string): void;
  /** Reports a timer that the program or a package sets at `site`, such as `src/jobs.ts:7`. */
  watchOwnTimer?(site: string, timer: Timeout): void;
}

/** The responses to a route since the last one that was no server error. */
export interface ErrorsInARow {
  readonly sinceMicros: Micros;
  readonly lastMicros: Micros;
  readonly count: number;
  /** Of the last one. Undefined if the process has closed the connection instead. */
  readonly status: number | undefined;
}

/** The status of a service at the end of a run. */
export interface ServiceStatus extends ProcessStatus {
  /** By route that has worked before, such as `GET /orders/*`: the server errors since then. */
  readonly brokenRoutes: Readonly<Record<string, ErrorsInARow>>;
  /** Whether it is a Linux program. As a client, that reports each operation, and need not finish. */
  readonly isSupervised?: boolean;
  /** The main port of a real server that has not listened on it in any life. */
  readonly missingPort?: number | undefined;
}

/** Returns a sentence about the ports on which a node listens. */
export function describePorts({ processes }: Pick<RunReport, 'processes'>, server: string): string {
  const ports = processes[server]?.ports;
  if (ports === undefined) return `${server} has exited.`;
  if (ports.length === 0) return `${server} listens on no port.`;
  const isLocal = ports.some((port) => port.startsWith('localhost:'));
  return `${server} listens on ${ports.join(', ')}.${isLocal ? ' Other hosts cannot connect to localhost.' : ''}`;
}
