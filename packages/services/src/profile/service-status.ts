/** The fields that services add to the status of a process, for the profile of a scenario. */
import type { ProcessStatus, RuntimeProbe } from '@barksim/sim-core';

/** The probe of a service during the rehearsal. */
export interface RehearsingProbe extends RuntimeProbe {
  /** Reports a response of the program to a route such as `GET /orders/*`. */
  watchAnswer?(route: string, isError: boolean): void;
}

/** The status of a service at the end of a run. */
export interface ServiceStatus extends ProcessStatus {
  /** By route that has worked before, such as `GET /orders/*`: the number of server errors since then, and the last status, if any. */
  readonly brokenRoutes: Readonly<Record<string, { readonly count: number; readonly status: number | undefined }>>;
}
