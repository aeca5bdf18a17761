/**
 * Classifies the log lines of Linux programs. Rare lines mark good moments to inject a fault, and routine ones are left
 * out of reports.
 */
import type { Cluster } from '@barksim/authoring/internal';
import { kindOfLine, shortHash, type Plan } from '@barksim/sim-core';
import type { ProfilingProbe } from '../watch/service-status.ts';

const MAX_RARE_COUNT = 10;

interface Uses {
  count: number;
  /** The nodes that printed this kind of line. */
  readonly printers: Set<object>;
  readonly groupSize: number;
}

export class LineKinds {
  readonly #uses = new Map<string, Uses>();
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Returns a `watchLine` hook that counts one node's log lines by kind. Only Linux programs get the hook. */
  watchNode(group: string): Pick<ProfilingProbe, 'watchLine'> {
    const ids = this.#cluster.roster.groups[group]!;
    if (this.#cluster.nodeKinds[ids[0]!]!.isBlackBox !== true) return {};
    const printer = {};
    return {
      watchLine: (line) => {
        const kind = kindOfLine(line);
        const uses = this.#uses.getOrInsert(kind, { count: 0, printers: new Set(), groupSize: ids.length });
        uses.count += 1;
        uses.printers.add(printer);
      },
    };
  }

  /** The kinds of lines that are rarely printed, such as `* election won: term=*`. */
  get rare(): string[] {
    return [...this.#uses].flatMap(([kind, uses]) => (isRare(uses) ? kind : []));
  }

  toPlan(): Pick<Plan, 'usualLines'> {
    const hashes = [...this.#uses].flatMap(([kind, uses]) => (isRare(uses) ? [] : shortHash(kind)));
    return hashes.length === 0 ? {} : { usualLines: hashes.join(' ') };
  }
}

/** Whether a log line is infrequent and printed by only some members, which suggests a role such as leader. */
function isRare({ count, printers, groupSize }: Uses): boolean {
  return count <= MAX_RARE_COUNT && printers.size < groupSize;
}

export function isUsualLine({ usualLines = '' }: Plan, kind: string): boolean {
  return usualLines.includes(shortHash(kind));
}
