/** The list of the bugs in `service-zoo/`. */
import { readJson } from '../saved-results.ts';

export const ZOO_DIRECTORY = new URL('../../service-zoo/', import.meta.url);

export interface ServiceBug {
  /** The name of its scenario. */
  readonly name: string;
  /** The scenario with the fix. Default in the file: the name with `-fixed`. */
  readonly twin: string;
  readonly mistake: string;
  /** A violation of one of these properties finds the bug. */
  readonly properties: readonly string[];
  /** The public report on which the bug is modeled, or the kind of such reports. Markdown. */
  readonly source: string;
  /** Whether the run without faults shows it, because timing and the sizes of packets vary there too. */
  readonly needsNoFault?: boolean;
  /** The real server of its scenario, which must be installed. */
  readonly server?: 'postgres' | 'redis';
}

export function readBugs(): ServiceBug[] {
  const listed = readJson<(Omit<ServiceBug, 'twin'> & Partial<ServiceBug>)[]>(new URL('bugs.json', ZOO_DIRECTORY));
  return listed.map((bug) => ({ twin: `${bug.name}-fixed`, ...bug }));
}
