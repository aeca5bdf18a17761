/** All demonstrations, keyed by their command-line names. */
import { cap, consistency, pacelc } from './consistency.ts';
import type { Demonstration } from './demonstration.ts';
import { administrator, bandwidth, homogeneous, latency, reliable, secure, topology, transport } from './fallacies.ts';

export { compare } from './demonstration.ts';

export const DEMONSTRATIONS: Readonly<Record<string, Demonstration>> = {
  cap,
  pacelc,
  consistency,
  reliable,
  latency,
  bandwidth,
  secure,
  topology,
  administrator,
  transport,
  homogeneous,
};
