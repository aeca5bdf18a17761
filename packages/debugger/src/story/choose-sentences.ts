/**
 * Chooses the sentences that explain a violation: those about the same subjects, such as `key "x"`, `entry 7` or
 * `term 3`. Subjects that few sentences mention count more, and so do turning points and recent events.
 */
import { identityOf, nodesOf, patternOf, textsOf } from '../model/gist.ts';
import { withRemark } from '../model/run-event.ts';
import type { TransactionKey } from '../model/trace-facts.ts';
import { MAX_REPEATS, type MergedSentence } from './merge-sentences.ts';
import { tellTransactions } from './transactions.ts';

/**
 * Quoted texts, paths, small numbers with the noun before them (`entries 3 to 5`), large numbers, and names with a
 * digit. The names of nodes are subjects too.
 */
const SUBJECTS =
  /"[^"]*"|(?<!\w)\/[\w./-]+|\b([a-z]+) (\d{1,3})(?: to (\d{1,3}))?\b(?!\.| times)|\b\d{4,}\b|\b[\w-]*[a-z-]\d[\w-]*\b/gi;

const MAX_SENTENCES = 14;
/** Maximum number of sentences of one kind. */
const MAX_ALIKE = 5;
/** Further sentences need this share of the best score. */
const MIN_SHARE = 0.3;
const ALWAYS_CHOSEN = 8;
/** The start of a step, its request and the response. */
const SENTENCES_OF_STEP = 3;
/** Runs with more sentences leave out those that share no subject with the violation, except for turning points. */
const SHORT_RUN = 60;

/** The violation that the sentences have to explain. */
export interface Explained {
  /** Its description. */
  readonly violation: string;
  readonly nodeNames: readonly string[];
  /** Index of an event that belongs to the violation, and is always told. */
  readonly evidence: number | undefined;
  /** Whether something did not happen in time. Then everything until the end is relevant, above all what repeats. */
  readonly isDeadline: boolean;
  /** The ids of the steps of a workload. If the violation names one, the first sentences about it are always told. */
  readonly stepIds?: readonly string[];
  /** The transactions that the violation is about. */
  readonly transactions?: readonly TransactionKey[];
}

/** Returns the chosen sentences in their order. */
export function chooseSentences(all: readonly MergedSentence[], explained: Explained): MergedSentence[] {
  const events = all.length <= MAX_SENTENCES ? all : all.filter(({ importance }) => importance > 0);
  if (events.length <= MAX_SENTENCES) return [...events];
  const scores = scoreAll(events, explained);
  const repeats = findRepeats(events);
  const chosen = new Map<MergedSentence, MergedSentence>();
  const alike = new Map<string, number>();
  const identities = new Set<string>();
  const transactions = [...(explained.transactions ?? [])];
  // Other transactions on the same rows do not explain a race that the violation names.
  const isRace = transactions.length > 1;
  let best = 0;
  for (const [event, { score, isSpecific }] of [...scores].sort(([, a], [, b]) => b.score - a.score)) {
    if (score < Infinity) best = Math.max(best, score);
    if (chosen.size === MAX_SENTENCES) break;
    const isTurningPoint = isSpecific && event.importance === 3;
    if (chosen.size >= ALWAYS_CHOSEN && score < MIN_SHARE * best && !isTurningPoint) continue;
    const [transaction] = event.transactions ?? [];
    if (transaction !== undefined) {
      const isRelated = isRace ? score === Infinity : isSpecific && score >= MIN_SHARE * best;
      if (isRelated || transactions.length === 0) transactions.push(transaction);
      continue;
    }
    const repeat = repeats.get(patternOf({ ...event, node: tellersOf(event) }))!;
    const isRepeated = !isSpecific && repeat.count > MAX_REPEATS;
    const identity = `${tellersOf(event)} ${identityOf(event)}`;
    if ((isRepeated && event !== repeat.last) || identities.has(identity)) continue;
    identities.add(identity);
    // Sentences about several nodes have their own limit.
    const kind = `${event.members !== undefined} ${event.gist.kind}`;
    const count = alike.get(kind) ?? 0;
    if (count === MAX_ALIKE) continue;
    alike.set(kind, count + 1);
    const remark = `${repeat.count} times like this since #${repeat.first.eventIndex}`;
    chosen.set(event, isRepeated ? withRemark({ ...event, count: 1 }, remark) : event);
  }
  const statements = tellTransactions(transactions, events);
  return events.flatMap((event) => chosen.get(event) ?? statements.get(event)?.reduce(withRemark, event) ?? []);
}

/** The sentences of a node that differ only in numbers. */
interface Repeat {
  readonly first: MergedSentence;
  last: MergedSentence;
  count: number;
}

function findRepeats(events: readonly MergedSentence[]): Map<string, Repeat> {
  const repeats = new Map<string, Repeat>();
  for (const event of events) {
    const pattern = patternOf({ ...event, node: tellersOf(event) });
    const repeat = repeats.get(pattern) ?? { first: event, last: event, count: 0 };
    repeat.last = event;
    repeat.count += event.count ?? 1;
    repeats.set(pattern, repeat);
  }
  return repeats;
}

/** Returns the nodes that a sentence names, and the subjects in the texts that it quotes. */
export function subjectsOfSentence(sentence: MergedSentence, nodeNames: readonly string[]): Set<string> {
  const quoted = textsOf(sentence).flatMap((text) => [...subjectsOf(text, nodeNames)]);
  return new Set([...(sentence.members ?? [sentence]).flatMap(nodesOf), ...quoted]);
}

/** Returns the nodes of a sentence about several, or the one node of any other. */
function tellersOf({ node, members }: MergedSentence): string {
  return (
    members
      ?.map((member) => member.node)
      .sort()
      .join() ?? node
  );
}

interface Score {
  readonly score: number;
  /** Whether the sentence shares a subject with the violation that is not a node. */
  readonly isSpecific: boolean;
}

function scoreAll(
  events: readonly MergedSentence[],
  { violation, nodeNames, evidence, isDeadline, stepIds = [] }: Explained,
): Map<MergedSentence, Score> {
  const subjects = events.map((event) => subjectsOfSentence(event, nodeNames));
  const mentions = new Map<string, number>();
  for (const subject of subjects.flatMap((each) => [...each])) mentions.set(subject, (mentions.get(subject) ?? 0) + 1);
  const wanted = subjectsOf(violation, nodeNames);
  const isNode = (subject: string): boolean => nodeNames.includes(subject);
  // Most sentences are about one of the nodes, which makes them relevant only if the violation says nothing else.
  const namesOnlyNodes = [...wanted].every((subject) => isNode(subject) || !mentions.has(subject));
  const stepId = [...wanted].find((subject) => stepIds.includes(subject)) ?? '';
  const ofStep = events.filter((_, place) => subjects[place]!.has(stepId)).slice(0, SENTENCES_OF_STEP);
  const scores = new Map<MergedSentence, Score>();
  for (const [place, event] of events.entries()) {
    const shared = [...subjects[place]!].filter((subject) => wanted.has(subject));
    const isEvidence = event.eventIndex === evidence || ofStep.includes(event);
    const isSpecific = isEvidence || shared.some((subject) => !isNode(subject));
    const isRelevant =
      event.importance === 3 ||
      (isDeadline ? event.importance > 1 : isSpecific || (namesOnlyNodes && shared.length > 0));
    if (!isRelevant && events.length > SHORT_RUN) continue;
    const rarity = (subject: string): number => Math.log2(events.length / mentions.get(subject)!);
    const recency = Math.log2(events.length / (events.length - place));
    const others = shared.filter((subject) => !isNode(subject)).reduce((sum, subject) => sum + rarity(subject), 0);
    // A sentence about many nodes is not more relevant than one about a single node.
    const nodes = Math.max(0, ...shared.filter(isNode).map(rarity));
    const score = isEvidence ? Infinity : event.importance * (recency + others + nodes);
    scores.set(event, { score, isSpecific });
  }
  return scores;
}

/** Reads a text of the scenario's author. */
export function subjectsOf(text: string, nodeNames: readonly string[]): Set<string> {
  const subjects = new Set(text.split(/[^\w-]+/).filter((word) => nodeNames.includes(word)));
  for (const [match, noun, first, last = first] of text.matchAll(SUBJECTS)) {
    if (noun === undefined) {
      // The last part of a path is a name, or an id as in `POST /pay/order-7`.
      const name = match.startsWith('/') ? match.slice(match.lastIndexOf('/') + 1) : match.replaceAll('"', '');
      if (name !== '') subjects.add(name);
      continue;
    }
    // A noun and its plural have the same first letters.
    const stem = noun.slice(0, 4).toLowerCase();
    for (let number = Number(first); number <= Number(last); number += 1) subjects.add(`${stem} ${number}`);
  }
  return subjects;
}
