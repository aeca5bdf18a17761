/** A story tells a transaction whole, or not at all. Sentences name one as `transaction 7 of app1`. */
import { withRemark } from '../model/run-event.ts';
import type { MergedSentence } from './merge-sentences.ts';

const NAME = /\btransaction \d+ of [\w-]+/g;
const MAX_TRANSACTIONS = 4;
/** Of a longer transaction, only the start and the end are told. */
const MAX_SENTENCES = 12;

/** Returns the transactions that a text names. A sentence belongs to the first one. */
export function transactionsIn(text: string): string[] {
  return text.match(NAME) ?? [];
}

/** Returns the sentences of the first transactions in `ranked`, and of those that they wait for, as they are told. */
export function tellTransactions(
  ranked: readonly string[],
  all: readonly MergedSentence[],
): Map<MergedSentence, MergedSentence> {
  const told = new Map<MergedSentence, MergedSentence>();
  const names = new Set<string>();
  const tell = (name: string): void => {
    if (names.has(name) || names.size === MAX_TRANSACTIONS) return;
    names.add(name);
    const sentences = all.filter(({ text }) => transactionsIn(text)[0] === name);
    const blockers = sentences.flatMap(({ text }) => transactionsIn(text));
    const omitted = sentences.splice(MAX_SENTENCES / 2, Math.max(0, sentences.length - MAX_SENTENCES));
    for (const sentence of sentences) told.set(sentence, sentence);
    const [first] = omitted;
    if (first !== undefined) {
      const remark = `${omitted.length - 1} more until #${omitted.at(-1)!.eventIndex}`;
      told.set(first, omitted.length === 1 ? first : withRemark(first, remark));
    }
    for (const blocker of blockers) tell(blocker);
  };
  for (const name of ranked) tell(name);
  return told;
}
