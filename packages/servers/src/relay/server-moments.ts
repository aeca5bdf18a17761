/** Tracks the server events that can trigger a fault, such as a disk sync. See docs/reference/clusters.md. */
import { stripVTControlCharacters } from 'node:util';
import type { ProcessState } from '@barksim/processes';
import { kindOfLine, type Micros, type Moments } from '@barksim/sim-core';

const TRAFFIC_MOMENTS = ['server/answers', 'server/sends', 'server/sends-during-sync', 'server/syncs'] as const;

interface Occurrence {
  readonly name: (typeof TRAFFIC_MOMENTS)[number] | 'prints';
  /** The message's size bucket or the printed line, used to tell apart events with the same name. */
  readonly detail: string;
}

/** Records the events that can trigger a fault during one boot of a server. */
export class MomentLog {
  readonly occurrences: Occurrence[] = [];
  #syncEndMicros: Micros = -Infinity;
  #isSyncing = false;

  /** Tracks whether a disk sync is in progress. `syncMicros` is the duration of a sync that starts now, if any. */
  noteRequest(nowMicros: Micros, syncMicros: Micros | undefined): void {
    if (syncMicros !== undefined) {
      this.#syncEndMicros = Math.max(this.#syncEndMicros, nowMicros + syncMicros);
      this.occurrences.push({ name: 'server/syncs', detail: '' });
    }
    this.#isSyncing = nowMicros < this.#syncEndMicros;
  }

  /** Records an outgoing message. We can't parse it, so we classify it by its approximate size. */
  noteOutput(isAtMainPort: boolean, { length }: string): void {
    const detail = String(Math.round(4 * Math.log2(length)));
    this.occurrences.push({ name: isAtMainPort ? 'server/answers' : 'server/sends', detail });
    if (this.#isSyncing) this.occurrences.push({ name: 'server/sends-during-sync', detail });
  }

  noteLine(line: string): void {
    this.occurrences.push({ name: 'prints', detail: line });
  }
}

export function watchMoments(findLog: (state: ProcessState) => MomentLog | undefined): Moments {
  const watch = (name: Occurrence['name'], read = (detail: string): string[] => [detail]) => {
    let knownCount = 0;
    return (state: ProcessState): string | undefined => {
      const added = findLog(state)?.occurrences.slice(knownCount) ?? [];
      knownCount += added.length;
      const details = added.flatMap((each) => (each.name === name ? read(each.detail) : []));
      return details.length === 0 ? undefined : [...new Set(details)].join('\n');
    };
  };
  return {
    ...Object.fromEntries(TRAFFIC_MOMENTS.map((name) => [name, () => watch(name)])),
    'prints:TEXT': (text) =>
      watch('prints', (colored) => {
        const line = stripVTControlCharacters(colored);
        const kind = kindOfLine(line);
        return line.includes(text) || kind.includes(text) ? [kind] : [];
      }),
  };
}
