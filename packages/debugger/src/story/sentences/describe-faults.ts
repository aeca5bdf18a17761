/**
 * Writes a failure report's extra lines about faults. They list the faults that hit individual messages, say when all
 * faults ended, and name the faults that the report leaves out.
 */
import { formatMicros, type Intervention, type TimelineEvent } from '@barksim/sim-core';
import { faultKindOf } from '../../branches/change.ts';
import type { Narration } from '../../model/narration.ts';
import type { EventSentence, PlacedSentence } from '../../model/run-event.ts';
import type { RunNodes } from '../../model/run-nodes.ts';
import { isFault, type Fact, type Series } from '../facts/facts.ts';
import { patternOf } from '../facts/repeats.ts';
import { describePlanned } from './outage-lines.ts';

/**
 * How many targets to list for one action, such as the messages hit by `drop`. A shrunk run stays within this limit,
 * but other runs can have many more.
 */
const MAX_INTERVENTIONS = 6;

/**
 * Returns one line for each kind of change that a plan makes to individual messages or timers. The `drop` line is
 * placed at the first dropped message, and the others at the start of the story.
 */
export function describeInterventions(
  all: readonly Intervention[],
  events: readonly TimelineEvent[],
): PlacedSentence[] {
  const drops = events.filter(({ lines }) =>
    lines.some(({ kind, data }) => kind === 'drop' && (data as { readonly reason: string }).reason === 'intervention'),
  );
  const kinds = new Map(all.filter(faultKindOf).map((each) => [each.action, faultKindOf(each)!]));
  return [...kinds].map(([action, kind]) => {
    const names = all.filter((each) => each.action === action).map(({ on }) => targetInWords(on));
    const more = names.length > MAX_INTERVENTIONS ? `; and ${names.length - MAX_INTERVENTIONS} more` : '';
    const [first, last] = action === 'drop' ? [drops[0], drops.at(-1)] : [];
    const { index = 0, atMicros = 0 } = first ?? {};
    const end = last === first ? '' : `, from here to #${last!.index}`;
    return {
      eventIndex: index,
      atMicros,
      text: `Fault (${kind}): ${names.slice(0, MAX_INTERVENTIONS).join('; ')}${more}${end}`,
      isFault: true,
      isWhole: true,
    };
  });
}

/** Describes an intervention's target. For example, `n1>n2 fin *` becomes `every fin from n1 to n2`. */
function targetInWords(on: string): string {
  const [, from, to, type, occurrence] = /^([^\s>]+)(?:>(\S+))? (?:(.+) )?(\S+)$/.exec(on)!;
  const what = occurrence === '*' ? `every ${type ?? 'message'}` : `the ${ordinal(occurrence!.slice(1))} ${type}`;
  if (to === undefined && type === 'operation') return `all messages for ${what} by ${from}`;
  if (to !== undefined) return `${what} from ${from} to ${to}`;
  return occurrence === '*' ? `${what} to or from ${from}` : `${what} on ${from}`;
}

function ordinal(digits: string): string {
  return digits + ((digits.at(-2) !== '1' && ['st', 'nd', 'rd'][Number(digits.at(-1)) - 1]) || 'th');
}

/** Lists the faults that started before the oldest event that the story covers. */
export function describeEarlierFaults(nodes: RunNodes, { events: [first], ending }: Narration): PlacedSentence[] {
  if (first === undefined || first.index <= 1) return [];
  const earlier = ending.faults.filter(({ fault, status }) => fault.at < first.atMicros && status !== 'not fired');
  return earlier.map(({ fault }) => {
    const sentence = describePlanned(fault, nodes.targetsOf(fault), nodes.names, nodes.definitionOf(fault));
    const text = `Earlier, at ${formatMicros(fault.at)}: ${sentence.text}`;
    return { ...sentence, eventIndex: first.index, atMicros: first.atMicros, text, isFault: true };
  });
}

/** Reports when a liveness check ended all faults on some nodes, overriding the faults' planned end times. */
export function describeHealing(events: readonly TimelineEvent[]): PlacedSentence[] {
  const healing = events.find(({ header }) => header.type === 'core-healed');
  if (healing === undefined) return [];
  const { core } = healing.header.data as { readonly core: readonly string[] };
  const text = `All faults end for ${core.join(', ')}`;
  return [{ eventIndex: healing.index, atMicros: healing.atMicros, text, isFault: true }];
}

/** Lists the kinds of faults that the story omits, because a fault can matter even if no causal link was found. */
export function describeOtherFaults(facts: Series, chain: ReadonlySet<Fact>): EventSentence[] {
  const shown = new Set([...chain].map(patternOf));
  const others = facts.filter(isFault).filter((fact) => !shown.has(patternOf(fact)));
  const kinds = others.map(({ fault }) => (fault.type === 'planned' ? fault.plan.kind : fault.type));
  if (kinds.length === 0) return [];
  const count = `${kinds.length} more ${kinds.length === 1 ? 'fault is' : 'faults are'}`;
  return [{ text: `${count} not shown (${[...new Set(kinds)].join(', ')}); shrinking shows which faults matter` }];
}
