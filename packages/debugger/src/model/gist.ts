/** Compares sentences by their gists. Only the texts of a scenario's author are read as words. */
import type { CallFaultFact, Gist, TraceLine } from '@barksim/sim-core';
import type { NodeSentence } from './run-event.ts';
import type { RunNodes } from './run-nodes.ts';

/** Texts that start with this many equal words are alike, such as `commits entry`. */
const WORDS_OF_KIND = 2;
const TIME = /\d+\.\d+s/g;

/** Returns the sentence without the node at its start. */
export function predicateOf({ node, text }: Pick<NodeSentence, 'node' | 'text'>): string {
  return text.startsWith(node) ? text.slice(node.length) : text;
}

/** Returns the gist of a sentence that quotes a narrator, a note or an operation. */
export function gistOfText(source: string, text: string, ...others: readonly string[]): Gist {
  return { kind: [source, ...text.trim().split(' ', WORDS_OF_KIND)].join(' '), texts: [text, ...others] };
}

export function gistOfCallFault(node: string, { action, kind, awaits, durationMicros }: CallFaultFact): Gist {
  return { kind: `call-fault ${action} ${durationMicros}`, nodes: [node], texts: [kind, awaits] };
}

/** Returns the gist of what `RunNodes.listSent` lists. */
export function gistOfSent(
  nodes: RunNodes,
  node: string | undefined,
  lines: readonly TraceLine[],
): Required<Omit<Gist, 'detail'>> {
  const sent = lines.filter(({ kind, from }) => kind === 'send' && from === node);
  const texts = [...new Set(sent.map((line) => nodes.nameMessage(line)))];
  return { kind: `send ${texts[0]?.split(' ', 1)}`, nodes: sent.map(({ to }) => to!), texts };
}

/** Equal for sentences that say the same, each about its own node. */
function identityOf({ gist, lost, arrival }: NodeSentence): string {
  return JSON.stringify([gist, lost, arrival]);
}

/** Equal for sentences of a node that differ only in the times that they quote. */
export function timelessIdentityOf(sentence: NodeSentence): string {
  const gist = { ...sentence.gist, texts: (sentence.gist.texts ?? []).map((text) => text.replaceAll(TIME, '')) };
  return `${sentence.node} ${identityOf({ ...sentence, gist })}`;
}
