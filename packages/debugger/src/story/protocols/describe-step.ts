/** Tells one event of a chain: what its node did, what it sent, and what became of that. */
import type { TraceLine } from '@barksim/sim-core';
import type { SentMessage } from '../../model/message-fates.ts';
import type { Narration } from '../../model/narration.ts';
import type { PlainSentence } from '../../model/plain-narrator.ts';
import type { PlacedSentence } from '../../model/run-event.ts';
import { listMessages, type RunNodes } from '../../model/run-nodes.ts';
import { ownState } from '../../model/state-fields.ts';
import { followedValues, type ChainEvent } from './chain.ts';

/** Operations that take up to this many lines need no line for their start. */
const SHORT_OPERATION = 3;

export type StepSentence = PlacedSentence & Partial<Pick<PlainSentence, 'startOf' | 'endOf' | 'importance'>>;

/** Sorts the sentences, and omits the start of an operation if its end follows soon. */
export function inOrder(sentences: readonly StepSentence[]): StepSentence[] {
  const isClosing = ({ node, isFault }: StepSentence): boolean => node === undefined && isFault !== true;
  return sentences
    .toSorted((a, b) => a.eventIndex - b.eventIndex || Number(isClosing(a)) - Number(isClosing(b)))
    .filter(({ startOf, remarks = [] }, at, all) => {
      const endsSoon = all.slice(at, at + SHORT_OPERATION).some(({ endOf }) => endOf === startOf);
      return startOf === undefined || remarks.length > 0 || !endsSoon;
    });
}

/** Returns the lost messages of an event that matter: those that were awaited, and those that are not routine. */
export function lossesOf({ event, links }: ChainEvent, { fates }: Narration, nodes: RunNodes): SentMessage[] {
  const isAwaited = (sent: SentMessage): boolean => links.some(({ message }) => message === sent);
  return fates
    .sentBy(event.index)
    .filter((sent) => sent.drop && sent.arrivals.length === 0 && (isAwaited(sent) || !nodes.isRoutine(sent.line)));
}

/** Uses the words of narrators, notes and operations. Without any, lists what the handler has changed and sent. */
export function describeStep(step: ChainEvent, narration: Narration, nodes: RunNodes): StepSentence[] {
  const { index: eventIndex, atMicros, header, accesses, changes } = step.event;
  const all = narration.sentencesIn(eventIndex);
  // The messages of a process are pieces of streams, and its sentences have the changes of its exposed values.
  if (accesses === undefined && all.length > 0) return [...all];
  const name = (line: TraceLine): string =>
    nodes.nameMessage(line, accesses && (() => narration.texts.nameMessage(line)));
  const list = (messages: readonly SentMessage[]): string =>
    listMessages(
      messages.map(({ line }) => line),
      name,
    );
  const lost = lossesOf(step, narration, nodes);
  const sent = narration.fates
    .sentBy(eventIndex)
    .filter(({ line }) => line.to !== line.from && line.from === header.node);
  const delivered = sent.filter((message) => !lost.includes(message));
  const arrival = narration.fates.describeArrival(eventIndex);
  const remarks = [...(arrival === '' ? [] : [arrival]), ...(lost.length === 0 ? [] : [`lost: ${list(lost)}`])];
  const { mask } = narration.ending;
  const faults = all.filter(({ isFault }) => isFault === true).map((sentence) => ({ ...sentence, remarks: [] }));
  const [first, ...rest] = all.filter(({ isPlain, isFault }) => isPlain !== true && isFault !== true);
  if (first !== undefined) {
    // A narrator says itself what matters. An operation names its request.
    const isSaid = first.isNarrated === true || all.some(({ startOf }) => startOf !== undefined);
    const shown = isSaid ? [] : delivered;
    const sends = shown.length === 0 ? [] : [`sends ${list(shown)}`];
    return [{ ...first, remarks: mask([...sends, ...remarks]) }, ...rest, ...faults];
  }
  const followed = followedValues(step).map(({ path }) => path);
  const handlers = header.kind === 'restart' ? changes.filter(({ hasBooted }) => hasBooted) : changes;
  const plain = handlers.map((change) => {
    const { node, after } = change;
    const hasOwnState = accesses !== undefined || ownState(after) !== after;
    // A narrator tells what matters about a client. The rest is its bookkeeping.
    const isNarratedClient = narration.clients.has(node) && nodes.narratorOf(node).operation !== undefined;
    const text = narration.texts.describeHandling({
      change: hasOwnState && !isNarratedClient ? change : { ...change, before: after },
      header,
      sent: delivered.map(({ line }) => line).filter(({ from }) => from === node),
      diskWrites: accesses?.diskWrites,
      followed,
    });
    return { eventIndex, atMicros, node, text: mask(text), remarks: mask(remarks) };
  });
  return [...plain, ...faults];
}
