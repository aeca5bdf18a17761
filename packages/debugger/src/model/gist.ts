/**
 * A gist is a structured summary (kind, nodes, quoted text) of a sentence in a failure report. Gists let us compare
 * sentences without parsing them.
 */
import type { CallFaultFact, Gist, TraceLine } from '@barksim/sim-core';
import type { NodeSentence } from './run-event.ts';
import type { RunNodes } from './run-nodes.ts';

/** Sentences are of the same kind if they share this many leading words, such as `commits entry`. */
const WORDS_OF_KIND = 2;
const TIME = /\d+\.\d+s/g;

/** Returns the sentence without its leading node name. */
export function predicateOf({ node, text }: Pick<NodeSentence, 'node' | 'text'>): string {
  return text.startsWith(node) ? text.slice(node.length) : text;
}

/** Summarizes free-form text for comparison. The result's `kind` is `source` plus the text's first two words. */
export function gistOfText(source: string, text: string, ...others: readonly string[]): Gist {
  return { kind: [source, ...text.trim().split(' ', WORDS_OF_KIND)].join(' '), texts: [text, ...others] };
}

export function gistOfCallFault(node: string, { action, kind, awaits, durationMicros }: CallFaultFact): Gist {
  return { kind: `call-fault ${action} ${durationMicros}`, nodes: [node], texts: [kind, awaits] };
}

/** Summarizes the names and receivers of the messages that `node` sent in `lines`. */
export function gistOfSent(
  nodes: RunNodes,
  node: string | undefined,
  lines: readonly TraceLine[],
): Required<Omit<Gist, 'detail'>> {
  const sent = lines.filter(({ kind, from }) => kind === 'send' && from === node);
  const texts = [...new Set(sent.map((line) => nodes.nameMessage(line)))];
  return { kind: `send ${texts[0]?.split(' ', 1)}`, nodes: sent.map(({ to }) => to!), texts };
}

/** Returns a key that is equal for sentences that say the same thing, even about different nodes. */
function identityOf({ gist, lost, arrival }: NodeSentence): string {
  return JSON.stringify([gist, lost, arrival]);
}

/** Returns a key that is equal for sentences about the same node that differ only in their timestamps. */
export function timelessIdentityOf(sentence: NodeSentence): string {
  const gist = { ...sentence.gist, texts: (sentence.gist.texts ?? []).map((text) => text.replaceAll(TIME, '')) };
  return `${sentence.node} ${identityOf({ ...sentence, gist })}`;
}
