/** Lists the bugs in `service-zoo/`. */
import { readJson } from '../saved-results.ts';

export const ZOO_DIRECTORY = new URL('../../service-zoo/', import.meta.url);

export interface ServiceBug {
  /** The name of the scenario that contains the bug. */
  readonly name: string;
  /** The scenario with the bug fixed. Defaults to `NAME-fixed`. */
  readonly control: string;
  readonly mistake: string;
  /** The bug counts as found when any of these properties is violated. */
  readonly properties: readonly string[];
  /** The real-world bug report, or class of bugs, that this bug is modeled on. May contain Markdown. */
  readonly source: string;
  /** Whether the bug shows up even in the fault-free run, where timing and packet sizes still vary. */
  readonly needsNoFault?: boolean;
  /** The real server that must be installed to run the scenario. */
  readonly server?: 'postgres' | 'redis';
}

export function readBugs(): ServiceBug[] {
  const listed = readJson<(Omit<ServiceBug, 'control'> & Partial<ServiceBug>)[]>(new URL('bugs.json', ZOO_DIRECTORY));
  return listed.map((bug) => ({ control: `${bug.name}-fixed`, ...bug }));
}
