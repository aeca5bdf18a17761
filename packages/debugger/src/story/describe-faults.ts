/** Describes the faults that hit single calls and messages. */
import type { Gist, Intervention, TimelineEvent } from '@barksim/sim-core';
import { callFaultInWords } from '../model/describe-event.ts';
import { gistOfCallFault } from '../model/gist.ts';
import type { EventSentence, PlacedSentence } from '../model/run-event.ts';
import { factOf } from '../model/trace-facts.ts';

/** Of one action. The shrinker adds no more, but the file of a search or of a branch may have many. */
const MAX_INTERVENTIONS = 6;

/**
 * Returns a line for each call that a `call-fault` has affected, unless `chosen` tells it. Of several alike,
 * the first one counts.
 */
export function describeCallFaults(events: readonly TimelineEvent[], chosen: readonly Gist[]): PlacedSentence[] {
  const firsts = new Map<string, PlacedSentence>();
  for (const { index: eventIndex, atMicros, lines } of events) {
    for (const line of lines) {
      const fault = factOf(line, 'call-fault');
      if (fault === undefined) continue;
      const key = JSON.stringify(gistOfCallFault(line.node!, fault));
      if (!firsts.has(key))
        firsts.set(key, { eventIndex, atMicros, text: callFaultInWords(line.node!, fault), isFault: true });
    }
  }
  const told = new Set(chosen.map((gist) => JSON.stringify(gist)));
  return [...firsts].flatMap(([key, line]) => (told.has(key) ? [] : line));
}

/**
 * Returns a line for each action among the interventions of a plan. The line of `drop` stands at the first message that an
 * intervention loses, and the others at the start.
 */
export function describeInterventions(
  all: readonly Intervention[],
  events: readonly TimelineEvent[],
  limit = MAX_INTERVENTIONS,
): PlacedSentence[] {
  const drops = events.filter(({ lines }) =>
    lines.some(({ kind, data }) => kind === 'drop' && (data as { readonly reason: string }).reason === 'intervention'),
  );
  // These only choose an order of events, which needs no fault.
  const actions = new Set(all.map(({ action }) => action).filter((action) => action !== 'at' && action !== 'never'));
  return [...actions].map((action) => {
    const names = all.filter((each) => each.action === action).map(({ on }) => targetInWords(on));
    const more = names.length > limit ? `; and ${names.length - limit} more` : '';
    const [first, last] = action === 'drop' ? [drops[0], drops.at(-1)] : [];
    const { index = 0, atMicros = 0 } = first ?? {};
    return {
      eventIndex: index,
      atMicros,
      ...(last !== first && { remarks: [`the last one is lost at #${last!.index}`] }),
      text: `Fault ${action === 'skip' ? 'drop' : action}: ${names.slice(0, limit).join('; ')}${more}`,
      isFault: true,
    };
  });
}

/** Such as `every fin from n1 to n2` for `n1>n2 fin *`. */
function targetInWords(on: string): string {
  const [, from, to, type, occurrence] = /^([^\s>]+)(?:>(\S+))? (?:(.+) )?(\S+)$/.exec(on)!;
  const what = occurrence === '*' ? `every ${type ?? 'message'}` : `the ${ordinal(occurrence!.slice(1))} ${type}`;
  if (to === undefined && type === 'operation') return `all messages for ${what} of ${from}`;
  if (to !== undefined) return `${what} from ${from} to ${to}`;
  return occurrence === '*' ? `${what} from and to ${from}` : `${what} of ${from}`;
}

function ordinal(digits: string): string {
  return digits + ((digits.at(-2) !== '1' && ['st', 'nd', 'rd'][Number(digits.at(-1)) - 1]) || 'th');
}

/** A fault may matter without a trace in the chain, so a story names the kinds of those that it leaves out. */
export function describeUntoldFaults(kinds: readonly string[]): EventSentence[] {
  if (kinds.length === 0) return [];
  const count = `${kinds.length} more ${kinds.length === 1 ? 'fault is' : 'faults are'}`;
  return [{ text: `${count} not told (${[...new Set(kinds)].join(', ')}); shrinking shows which faults matter` }];
}
