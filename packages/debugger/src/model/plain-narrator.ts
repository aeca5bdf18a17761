/** Describes what a node does without knowing its protocol: its log output and client operations. */
import type { OperationId, Sentence, StoryLineParts, TraceLine } from '@barksim/sim-core';
import { callFaultInWords } from './describe-event.ts';
import { factOf, firstLineOf, type OperationStep } from './trace-facts.ts';
import type { RunOperation } from './run-operations.ts';

export interface PlainSentence extends Sentence, Pick<StoryLineParts, 'abbreviations'> {
  /** A category that similar sentences share, such as `handle vote`. Calls and faults don't have one. */
  readonly kind?: string;
  /** Whether the sentence comes from a `Narrator` that the scenario supplies. Always false for a node's boot. */
  readonly isNarrated?: boolean;
  readonly isFault?: boolean;
  /** Whether the sentence quotes program output, or text added to the trace with `probe.note`. */
  readonly isNote?: boolean;
  /** Whether the sentence just lists a handler's state changes and sent messages. */
  readonly isPlain?: boolean;
  /** Whether the sentence reports the start of a client operation. */
  readonly isStart?: boolean;
}

/** Returns the sentence for a node's note, or for the start or end of one of the `operations`. */
export function narrateLine(
  node: string,
  line: TraceLine,
  operations: ReadonlyMap<OperationId, RunOperation>,
): PlainSentence[] {
  if (line.kind === 'note' && line.type !== 'detail') return [describeNote(node, line)];
  const operation = ['invoke', 'return'].includes(line.kind) && operations.get((line.data as OperationStep).id);
  if (!operation) return [];
  const { name, call, outcome, result = outcome } = operation;
  const withName = (text: string): string => (name === undefined ? text : `${name} (${text})`);
  if (line.kind === 'invoke')
    return [
      { text: `${node} starts ${withName(call)}`, kind: kindOfText('start', call, 1), importance: 2, isStart: true },
    ];
  // The format matches the checkers': `c1: get key "x" -> 3`.
  const text = `${node}: ${withName(`${call} -> ${outcome === 'ok' ? result : outcome}`)}`;
  return [{ text, kind: kindOfText('end', call), importance: 2 }];
}

/** Categorizes free-form text by its `source` and its first few words, such as `commits entry`. */
export function kindOfText(source: string, text: string, wordCount = 2): string {
  return [source, ...text.trim().split(/ |\b\(/, wordCount)].join(' ');
}

function describeNote(node: string, note: TraceLine): PlainSentence {
  const fault = factOf(note, 'call-fault');
  if (fault !== undefined) return { text: callFaultInWords(node, fault), importance: 2, isFault: true };
  const words = firstLineOf(String(note.data));
  const kind = kindOfText('note', factOf(note, 'placed-note')?.text ?? words);
  return { text: `${node}: ${words}`, kind, importance: 2, isNote: true };
}
