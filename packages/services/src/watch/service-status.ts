/** Extra information that a service's process reports, which barksim uses to decide where to inject faults. */
import type { Timeout } from '@barksim/processes';
import type { Micros, ProcessStatus, RuntimeProbe, RunReport } from '@barksim/sim-core';

/** Extra callbacks through which a process reports its activity during the initial fault-free run. */
export interface ProfilingProbe extends RuntimeProbe {
  /** Reports that the program responded on a route such as `GET /orders/*`. */
  watchAnswer?(route: string, isError: boolean, mask?: (text: string) => string): void;
  /** Reports a line of output, with credentials masked. */
  watchLine?(line: string): void;
  /** Reports a timer that the program or a package sets at `site`, such as `src/jobs.ts:7`. */
  watchOwnTimer?(site: string, timer: Timeout): void;
}

/** The current streak of server errors on a route. */
export interface ErrorsInARow {
  readonly sinceMicros: Micros;
  readonly lastMicros: Micros;
  readonly count: number;
  /** The last status code, or undefined if the process closed the connection instead. */
  readonly status: number | undefined;
}

/** The status of a service at the end of a run. */
export interface ServiceStatus extends ProcessStatus {
  /** The current error streak of each route that used to work, keyed by a route such as `GET /orders/*`. */
  readonly brokenRoutes: Readonly<Record<string, ErrorsInARow>>;
  /** Whether the process is a Linux program, which is exempt from the `process/finishes` rule. */
  readonly isSupervised?: boolean;
  /** A real server's main port. Only set if the server hasn't listened on that port at any point in the run. */
  readonly missingPort?: number | undefined;
}

/** Describes which ports a node is listening on. */
export function describePorts({ processes }: Pick<RunReport, 'processes'>, server: string): string {
  const ports = processes[server]?.ports;
  if (ports === undefined) return `${server} has exited.`;
  if (ports.length === 0) return `${server} is not listening on any port.`;
  const isLocal = ports.some((port) => port.startsWith('localhost:'));
  return `${server} listens on ${ports.join(', ')}.${isLocal ? ' Other hosts cannot connect to localhost.' : ''}`;
}
