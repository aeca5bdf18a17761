/** Describes a handler call: what the node did, which messages it sent, and what happened to them. */
import type { SentMessage } from '../../model/message-fates.ts';
import { withRemark, type EventSentence } from '../../model/run-event.ts';
import { byImportance } from '../../model/short-sentences.ts';
import { ownState } from '../../model/state-fields.ts';
import { describeValue } from '../../rendering/short-values.ts';
import type { StepFact, Trail } from '../facts/facts.ts';
import type { Steps } from '../facts/steps.ts';
import type { OrderedLine } from './call-lines.ts';

/** Describes a handler call for the report. `trails` says which of its values and messages matter to the violation. */
export function stepLines(step: StepFact, trails: readonly Trail[], steps: Steps): OrderedLine[] {
  const { at, node, alike } = step;
  const repeats = alike.filter((other) => other.node === node && other.event.header.from === step.event.header.from);
  const earlier = repeats.filter((other) => other.at.order <= at.order);
  // Point out loops, because they can explain why the system makes no progress.
  const isLoop = steps.isStandstill && earlier.length > 2;
  const broken = steps.model.timeline.firstRuleBreaks.find(({ eventIndex }) => eventIndex === at.eventIndex);
  // Reverse the trails, because a write's confirmation is found first but happens last.
  const roles = trails.toReversed().flatMap(({ role }) => (role ? `${role.action} ${describeValue(role.value)}` : []));
  const remarks = [
    ...steps.narration.ending.mask([...new Set(roles)]),
    ...(isLoop ? [`${earlier.length} similar events since event ${earlier[0]!.at.eventIndex}`] : []),
    ...(broken === undefined ? [] : [`breaks the rule ${broken.rule}`]),
  ];
  const sentences = describeStep(step, trails, steps);
  const [main] = byImportance(sentences);
  return sentences.map((each) => ({ ...(each === main ? remarks.reduce(withRemark, each) : each), at }));
}

/**
 * Returns the sentences that describe a handler call, such as a protocol step, a logged note or a client operation. If
 * there are none, describes what the handler changed and sent.
 */
function describeStep(step: StepFact, trails: readonly Trail[], steps: Steps): readonly EventSentence[] {
  const { node, change, sentences } = step;
  const { index, header, accesses } = step.event;
  const { fates, texts, clients, ending } = steps.narration;
  // A process's sentences already include changes to its exposed values.
  if (accesses === undefined && sentences.length > 0) return sentences;
  const sent = fates.sentBy(index).filter(({ line }) => line.from === node);
  const awaited = trails.flatMap(({ message }) => (message?.arrivals.length === 0 && message.drop ? message : []));
  const lost = [...steps.lossesOf(step), ...awaited];
  const held = sent.filter(
    ({ isHeld, arrivals, drop, line }) =>
      isHeld && arrivals.length === 0 && !drop && !steps.model.nodes.isRoutine(line),
  );
  const delivered = sent.filter((message) => !lost.includes(message) && !held.includes(message));
  const list = (prefix: string, messages: readonly SentMessage[]) => {
    const lines = messages.map(({ line }) => line);
    const describe = (detail?: 'name'): string => ending.mask(`${prefix} ${texts.listMessages(lines, detail)}`);
    return lines.length === 0 ? [] : [{ long: describe(), short: describe('name') }];
  };
  const missing = [...list('lost in transit:', lost), ...list('held in transit:', held)];
  const remarks = [fates.describeArrival(index), ...missing.map(({ long }) => long)].filter(Boolean);
  const [first, ...rest] = sentences.filter(({ isPlain }) => isPlain !== true);
  if (first !== undefined) {
    // Don't list sent messages if a narrator chose what to mention, or if an operation already implies its request.
    const isSaid = first.isNarrated === true || sentences.some(({ isStart }) => isStart);
    const notable = delivered.filter(({ line }) => !isSaid && !steps.model.nodes.isRoutine(line));
    const sends = list('sends', notable);
    const abbreviations = [...sends, ...missing];
    return [{ ...first, remarks: [...sends.map(({ long }) => long), ...remarks], abbreviations }, ...rest];
  }
  const hasOwnState = accesses !== undefined || ownState(change.after) !== change.after;
  // If a client's operations are narrated, its state changes are just bookkeeping.
  const isNarratedClient = clients.has(node) && steps.model.nodes.narratorOf(node).operation !== undefined;
  const handling = texts.describeHandling({
    change: hasOwnState && !isNarratedClient ? change : { ...change, before: change.after },
    header,
    sent: delivered.map(({ line }) => line),
    diskWrites: accesses?.diskWrites,
    followed: trails.map(({ path }) => path).filter((path) => path !== undefined),
  });
  const { text, abbreviations = [] } = ending.mask(handling);
  return [{ node, text, remarks, abbreviations: [...missing, ...abbreviations] }];
}
