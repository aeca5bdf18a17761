/**
 * Tells the failure of black boxes, such as a Raft in Go. No chain of causes leads through them. So the story has every fault,
 * the requests that the violation is about, and the kinds of log lines that a run without faults lacks.
 */
import { formatMicros, kindOfLine, SECOND, type Micros } from '@barksim/sim-core';
import { inWords } from '../../model/run-event.ts';
import { excerpt } from './excerpts.ts';
import {
  hasFailed,
  isFault,
  isLife,
  isNetworkCall,
  patternOf,
  type Fact,
  type FactsOfRun,
  type TextFact,
} from './facts.ts';
import { focusOf } from './focus.ts';
import type { ServiceStory } from './service-story.ts';
import { findEnding } from './symptoms.ts';
import type { ToldLine } from './tell-calls.ts';
import { Teller } from './teller.ts';
import { carries, findReportedValues, isIdentifier } from './values.ts';

export interface ClusterRun extends FactsOfRun {
  readonly blackBoxes: readonly string[];
  /** Undefined if the scenario has no rehearsal. */
  readonly isUsualLine: ((kind: string) => boolean) | undefined;
}

/** Lines of one kind from one life of a node, with short gaps between them. */
interface Burst {
  readonly kind: string;
  readonly lines: TextFact[];
}

const MAX_LOG_LINES = 24;
const MAX_LINES_OF_EVENT = 2;
const MAX_VALUES = 3;
const MAX_TRACES = 8;
const MIN_ROUTINE_LINES = 5;
const BURST_GAP_MICROS: Micros = 3 * SECOND;
const LINE_WIDTH = 200;
/** The story has its own times. */
const TIMESTAMP = /\[?(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-][\d:]+)?\]?\s+/;

export function tellCluster(run: ClusterRun): ServiceStory {
  const { facts, violation, nodeNames } = run;
  const { eventIndex, atMicros } = violation;
  const values = findReportedValues(violation, nodeNames);
  // A crash or a failed assertion is no reaction to a reply.
  const ending = violation.nodes.some((node) => run.blackBoxes.includes(node)) ? [] : findEnding(facts, violation);
  const marked = ending.slice(0, 1);
  const requests = [...ending, ...findRequests(run, values)];
  const faults = facts.filter(isFault);
  const count = createCounter();
  // A fault says itself when it ends, and the first exit of a crash loop says how often it repeats.
  const lives = facts
    .filter(isLife)
    .filter(
      (life) => life.change.type === 'lost-writes' || (life.change.type !== 'restart' && count(patternOf(life)) === 1),
    );
  const log = facts.filter(isLine).filter(({ node }) => run.blackBoxes.includes(node));
  const traces = findTraces(log, requests, values);
  const bursts = findBursts(
    log.filter((line) => !traces.includes(line)),
    run,
  );
  // The cause lies between a write and its loss, or else near the end of the faults.
  const anchors = [violation, ...[...requests, ...faults.slice(-1)].map(({ at }) => at)].map((each) => each.atMicros);
  const told = chooseBursts(bursts, anchors);
  const lines = [
    ...new Teller(run, values).tell(new Set([...faults, ...lives, ...requests]), marked),
    ...traces.map((line) => tellLines([line], values)),
    ...told.map((burst) => tellLines(burst.lines, values)),
  ].sort((a, b) => a.at.order - b.at.order);
  const untold = bursts.length - told.length;
  const closing = `The logs have more unusual lines (${untold}); \`barksim view\` shows all in its console`;
  return {
    lines: [
      ...lines.map(({ at, ...sentence }) => ({ ...sentence, eventIndex: at.eventIndex, atMicros: at.atMicros })),
      ...(untold > 0 ? [{ text: closing, eventIndex, atMicros }] : []),
    ],
    values,
    ...(marked[0] && { focus: focusOf(marked[0])! }),
  };
}

/** Returns the operations of the violation, and the first successful request with each of its values. */
function findRequests({ facts, violation }: ClusterRun, values: readonly string[]): Fact[] {
  const calls = facts.filter(isNetworkCall);
  // The calls of a client in another language are not visible.
  const operations = calls.length > 0 ? [] : facts.filter(({ kind }) => kind === 'operation');
  const requests = [...calls.filter((call) => !hasFailed(call)), ...operations];
  const carriers = values.flatMap((value) => requests.find((fact) => carries(fact, value)) ?? []).slice(0, MAX_VALUES);
  return [
    ...operations.filter(({ at }) => [violation.eventIndex, violation.evidence].includes(at.eventIndex)),
    ...(carriers.length > 0 ? carriers : findLastSuccesses(facts)),
  ];
}

/** Returns the last success of each kind of request, and the last one before a disk first loses data. */
function findLastSuccesses(facts: readonly Fact[]): Fact[] {
  const successes = facts
    .filter(isNetworkCall)
    .filter((fact) => fact.end !== undefined && !hasFailed(fact))
    .reverse();
  const loss = facts.filter(isLife).find(({ change }) => change.type === 'lost-writes');
  const count = createCounter();
  return [
    ...successes.filter(({ call }) => call.replies === 'status' && count(call.kind) === 1).slice(0, MAX_VALUES + 1),
    ...successes.filter(({ at }) => loss !== undefined && at.order < loss.at.order).slice(0, 1),
  ];
}

function isLine(fact: Fact): fact is TextFact {
  return fact.kind === 'output' || fact.kind === 'note';
}

/** Returns the first lines with a value of these requests. They show how far it has come. */
function findTraces(log: readonly TextFact[], requests: readonly Fact[], values: readonly string[]): TextFact[] {
  const sent = values.filter((value) => isIdentifier(value) && requests.some((request) => carries(request, value)));
  const count = createCounter();
  return sent
    .flatMap((value) =>
      log.filter((line) => carries(line, value) && count(`${line.node} ${kindOfLine(line.text)} ${value}`) === 1),
    )
    .filter((line) => count(line) === 1)
    .slice(0, MAX_TRACES);
}

function findBursts(log: readonly TextFact[], { isUsualLine, activity }: ClusterRun): Burst[] {
  const bursts: Burst[] = [];
  const latest = new Map<string, Burst>();
  for (const fact of log) {
    const kind = kindOfLine(fact.text);
    // An indented line continues another one, as in a stack trace.
    if (/^(?:\t| {2}|at )/.test(kind) || isUsualLine?.(kind) === true) continue;
    const crashes = activity.crashes.filter(
      ({ node, eventIndex }) => node === fact.node && eventIndex < fact.at.eventIndex,
    );
    const key = `${fact.node} ${crashes.length} ${kind}`;
    if (fact.at.atMicros - (latest.get(key)?.lines.at(-1)!.at.atMicros ?? -Infinity) > BURST_GAP_MICROS) {
      bursts.push({ kind, lines: [] });
      latest.set(key, bursts.at(-1)!);
    }
    latest.get(key)!.lines.push(fact);
  }
  if (isUsualLine !== undefined) return bursts;
  // Without a rehearsal, what a node does from its start on counts as usual.
  return bursts.filter(({ lines }) => lines.length < MIN_ROUTINE_LINES || lines[0]!.at.atMicros > BURST_GAP_MICROS);
}

/** Takes the bursts that are nearest to these times. Each further one of the same kind counts as twice as far. */
function chooseBursts(bursts: readonly Burst[], anchors: readonly Micros[]): Burst[] {
  const distanceOf = ({ lines }: Burst): Micros =>
    SECOND + Math.min(...anchors.map((micros) => Math.abs(micros - lines[0]!.at.atMicros)));
  const [countKind, countEvent] = [createCounter(), createCounter()];
  return bursts
    .filter(({ lines }) => countEvent(lines[0]!.at.eventIndex) <= MAX_LINES_OF_EVENT)
    .sort((a, b) => distanceOf(a) - distanceOf(b))
    .map((burst) => ({ burst, cost: distanceOf(burst) * 2 ** countKind(burst.kind) }))
    .sort((a, b) => a.cost - b.cost)
    .slice(0, MAX_LOG_LINES)
    .map(({ burst }) => burst);
}

/** Its result says how often it has got a key. */
function createCounter(): (key: unknown) => number {
  const counts = new Map<unknown, number>();
  return (key) => counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
}

function tellLines(lines: readonly TextFact[], values: readonly string[]): ToldLine {
  const { at, node, text, sentence } = lines[0]!;
  const first =
    sentence === undefined ? `${node}: ${excerpt(text.replace(TIMESTAMP, ''), LINE_WIDTH, values)}` : inWords(sentence);
  const repeats = `${lines.length} like this until ${formatMicros(lines.at(-1)!.at.atMicros)}`;
  return { at, text: first, remarks: lines.length > 1 ? [repeats] : [] };
}
