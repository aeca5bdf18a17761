/** One boot of a real server, as the parts of its relay see it. */
import type { DeviceHost } from '@barksim/services/internal';
import type { RelayAction } from '../supervised/relay-contract.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import type { Protocol } from './protocol.ts';
import type { MomentLog } from './server-moments.ts';

/** The cost of real server operations, as the number of simulation events that would take the same time. */
export const EVENTS_PER_BOOT = 200;
export const EVENTS_PER_SESSION = 20;
export const EVENTS_PER_INPUT = 2;

export interface RelayedServer {
  /** Returns the node's name and the program's, for error messages. */
  readonly describe: () => string;
  /** The main port, which clients connect to. */
  readonly port: number;
  readonly host: DeviceHost;
  readonly link: ServerLink;
  readonly protocol: Protocol;
  readonly moments: MomentLog;
  /** The actions that the simulated process must take in response to the current input. */
  readonly actions: RelayAction[];
}
