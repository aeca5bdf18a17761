/** Tells the failure of services from their calls, their output and their crashes. */
import { formatMicros, SECOND, type Micros, type ReportedViolation, type Story } from '@barksim/sim-core';
import type { RunActivity, RunCall } from '../../model/run-activity.ts';
import type { EventSentence, PlacedSentence } from '../../model/run-event.ts';
import { startOfRace, transactionsOf } from '../../model/trace-facts.ts';
import { describeAftermath } from './aftermath.ts';
import { chooseStatements } from './choose-statements.ts';
import { isCall, isFault, patternOf, type CallFact, type Fact } from './facts.ts';
import { describeOmission, findFirstDifference } from './first-difference.ts';
import { Identifiers } from './identifiers.ts';
import { describeLostConnections, findLastLosses } from './lost-connections.ts';
import { findOverlap } from './overlap.ts';
import { ESSENTIAL, Ratings, type Rated } from './rate-facts.ts';
import { describeHandler, describeHoldings, describeOpenStep, findUnanswered } from './stuck-nodes.ts';
import { describeReply, type ToldLine } from './tell-calls.ts';
import { Teller } from './teller.ts';

/** A fact with this rating is told if the story then has at most `lines`, or `more` than its essential lines. */
const LIMITS = [
  { rating: 0.9, lines: 18, more: 14 },
  { rating: 0.75, lines: 14, more: 13 },
  { rating: 0.5, lines: 12, more: 4 },
  { rating: 0.35, lines: 9, more: 0 },
  { rating: 0.1, lines: 4, more: 0 },
];
/** Maximum number of told facts that differ only in their data. */
const MAX_ALIKE = 3;

export interface ServiceRun extends Rated {
  /** In order. */
  readonly facts: readonly Fact[];
  readonly nodeNames: readonly string[];
  /** Also has what happens after the violation, if the run has waited for a deadline to hold. */
  readonly activity: RunActivity;
  /** The end of the activity. Default: the violation. */
  readonly endMicros?: Micros;
  /** The calls of the same run without faults, if they are known. */
  readonly healthyCalls: readonly RunCall[] | undefined;
}

export interface ServiceStory extends Pick<Story, 'overlap'> {
  readonly lines: readonly PlacedSentence[];
  /** The identifiers that the story follows, the most important first. */
  readonly followed: readonly string[];
}

export function tellServices(run: ServiceRun): ServiceStory {
  const { facts, violation, nodeNames, healthyCalls } = run;
  const identifiers = new Identifiers(facts, nodeNames);
  const endMicros = run.endMicros ?? violation.atMicros;
  const losses = findLastLosses(run.activity, endMicros);
  const ratings = new Ratings(facts, identifiers, run, losses);
  const statements = chooseStatements(facts, ratings, violation);
  const teller = new Teller(facts, { violation, nodeNames, wanted: identifiers.followed, statements });
  const difference = healthyCalls && findFirstDifference(facts, healthyCalls, identifiers.followed);
  const chosen = new Set(statements.told.keys());
  const extra: ToldLine[] = [];
  const databases = new Set(facts.flatMap(({ kind, node }) => (kind === 'statement' ? node : [])));
  const isToldByTarget = ({ target }: RunCall): boolean => databases.has(target);
  if (difference?.fact !== undefined && isToldByTarget(difference.fact.call)) {
    const { call, at, end } = difference.fact;
    const result = end === undefined ? 'no reply' : describeReply(call, []) || 'success';
    const text = `First difference: ${call.node} gets ${result} for ${call.kind}; without faults: ${difference.text}`;
    extra.push({ at: end ?? at, text });
  } else if (difference?.fact !== undefined) {
    chosen.add(difference.fact);
    teller.addResultRemark(difference.fact, `first difference: without faults -> ${difference.text}`);
  } else if (difference !== undefined) {
    const { atMicros, text, mentions = [] } = difference;
    const { at } = facts.findLast((fact) => fact.at.atMicros <= atMicros) ?? facts[0]!;
    extra.push({
      at: { ...at, order: at.eventIndex + 0.99 },
      text: `First difference: only the run without faults has this call, at ${formatMicros(atMicros)}: ${text}`,
      mentions,
    });
  }
  for (const fact of ratings.ending.filter(isCall)) {
    const body = fact.call.end?.reply?.body ?? '';
    // Outside of a list, a number is rather an expected value than the id of a lost item.
    const missing = identifiers.findMissing(fact).find((word) => body.includes('[') || Number.isNaN(Number(word)));
    // A reply that was shortened may have it further on. An empty one needs no remark.
    if (missing !== undefined && /^[[{]\s*\S.*[\]}]$/s.test(body))
      teller.addResultRemark(fact, `the reply does not contain ${missing}`);
  }
  const symptoms = { violation, facts, ending: ratings.ending, difference };
  for (const fact of new Set(findUnanswered(symptoms))) {
    const handler = describeHandler(fact.call);
    if (handler !== undefined) teller.addResultRemark(fact, handler.text, handler.mentions);
  }
  const tellable = facts.filter((fact) =>
    isCall(fact)
      ? !isToldByTarget(fact.call) || waitsInVain(fact, facts, violation)
      : fact.kind !== 'statement' || transactionsOf(fact.step).length === 0,
  );
  const overlap = findOverlap(facts, violation, run.tester);
  const racing = new Set(overlap?.calls.map(({ call }) => call));
  for (const fact of tellable) if (isCall(fact) && racing.has(fact.call)) chosen.add(fact);
  for (const fact of facts) if (fact.kind === 'statement' && fact.sentAs && racing.has(fact.sentAs)) chosen.add(fact);
  const sinceStart = tellable.filter(({ at }) => at.atMicros >= (startOfRace(violation) ?? 0));
  addBestFacts(chosen, sinceStart, ratings, (told) => teller.tell(told).length + extra.length);
  const lines = [...teller.tell(chosen), ...extra].sort((a, b) => a.at.order - b.at.order);
  const { eventIndex, atMicros } = violation;
  const omission = healthyCalls && describeOmission(facts, healthyCalls, identifiers);
  const isNew = omission !== undefined && omission.text !== difference?.text;
  const closing: EventSentence[] = [
    ...(isNew ? [{ ...omission, text: `Only the run without faults has this call: ${omission.text}` }] : []),
    ...describeOpenStep(violation, run.activity),
    ...describeHoldings(symptoms, run.activity),
    ...describeLostConnections(losses, run.activity, { violationIndex: eventIndex, endMicros }, identifiers.followed),
    ...describeAftermath(ratings.ending, run.activity, violation, identifiers.followed).map((text) => ({ text })),
    ...describeUntoldFaults(facts, chosen),
  ];
  return {
    lines: [
      ...lines.map(({ at, ...sentence }) => ({ ...sentence, eventIndex: at.eventIndex, atMicros: at.atMicros })),
      ...closing.map((sentence) => ({ ...sentence, eventIndex, atMicros })),
    ],
    followed: identifiers.followed,
    ...(overlap && { overlap: overlap.lines }),
  };
}

/** A fault may matter without a trace in the calls, so each kind is named. */
function describeUntoldFaults(facts: readonly Fact[], chosen: ReadonlySet<Fact>): EventSentence[] {
  const told = new Set([...chosen].map(patternOf));
  const untold = facts.filter(isFault).filter((fact) => !told.has(patternOf(fact)));
  if (untold.length === 0) return [];
  const kinds = new Set(untold.map(({ fault }) => (fault.type === 'planned' ? fault.plan.kind : fault.type)));
  const count = `${untold.length} more ${untold.length === 1 ? 'fault is' : 'faults are'}`;
  return [{ text: `${count} not told (${[...kinds].join(', ')}); shrinking shows which faults matter` }];
}

/** Whether a call has waited for long, and its database has not told it. Only then a story needs the client's side. */
function waitsInVain(fact: CallFact, facts: readonly Fact[], { atMicros }: ReportedViolation): boolean {
  const isTold = (other: Fact): boolean =>
    other.kind === 'statement' &&
    other.node === fact.call.target &&
    other.at.order > fact.at.order &&
    other.sentAs?.batch === fact.call.batch &&
    other.sentAs !== undefined;
  return !fact.end && !fact.orphaned && atMicros - fact.at.atMicros > SECOND && !facts.some(isTold);
}

function addBestFacts(
  chosen: Set<Fact>,
  facts: readonly Fact[],
  ratings: Ratings,
  countLines: (told: ReadonlySet<Fact>) => number,
): void {
  const ranked = facts.toReversed().sort((a, b) => ratings.of(b) - ratings.of(a));
  const firstRepeats = findFirstRepeats(facts);
  for (const fact of ranked) if (ratings.of(fact) >= ESSENTIAL) chosen.add(fact);
  const essential = countLines(chosen);
  let lines = essential;
  for (const candidate of ranked) {
    const rating = ratings.of(candidate);
    const tier = LIMITS.find((each) => rating >= each.rating);
    const limit = tier === undefined ? 0 : Math.max(tier.lines, essential + tier.more);
    if (lines >= limit) return;
    const isHit = isCall(candidate) && candidate.call.fault !== undefined;
    const fact = isHit || chosen.has(candidate) ? candidate : firstRepeats.get(candidate)!;
    if (chosen.has(fact)) continue;
    const alike = [...chosen].filter((each) => kindOf(each) === kindOf(fact));
    if ((tier !== LIMITS[0] || fact.kind === 'note') && alike.length >= MAX_ALIKE) continue;
    const count = countLines(chosen.add(fact));
    if (count > limit) chosen.delete(fact);
    else lines = count;
  }
}

/** Returns for each fact the one that stands for it: the first equal one since the last new fault, unless they are a pair. */
function findFirstRepeats(facts: readonly Fact[]): Map<Fact, Fact> {
  const groups = new Map<string, Fact[]>();
  const groupOf = new Map<Fact, Fact[]>();
  for (const fact of facts) {
    if (fact.kind === 'fault' && !groups.has(patternOf(fact))) groups.clear();
    const group = groups.get(patternOf(fact)) ?? [];
    group.push(fact);
    groups.set(patternOf(fact), group);
    groupOf.set(fact, group);
  }
  return new Map([...groupOf].map(([fact, group]) => [fact, group.length > 2 ? group[0]! : fact]));
}

/** Equal for facts that differ only in their data. */
function kindOf(fact: Fact): string {
  if (fact.kind === 'life') return `${fact.node} ${fact.change.type}`;
  if (!isCall(fact)) return patternOf(fact).replaceAll(/\d+/g, '#');
  return `${fact.node} ${fact.call.kind} ${fact.end && fact.call.end!.isFailed}`;
}
