/** Describes a call on one line, or on two or three if other story events happen while it is in progress. */
import { formatMicros, type Micros } from '@barksim/sim-core';
import { describeTarget } from '../../model/call-sentences.ts';
import type { RunCall } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { excerpt, excerptScriptCall } from '../facts/excerpts.ts';
import { ownPlaceOf, placeOf, SLOW_MICROS, type CallFact, type FactsOfRun, type Moment } from '../facts/facts.ts';

export interface OrderedLine extends EventSentence {
  readonly at: Moment;
  readonly isMarked?: true;
}

const TITLE_WIDTH = 110;
const BODY_WIDTH = 100;
const SHORT_BODY_WIDTH = 32;

export interface CallContext {
  /** When the call first appears in the story. */
  readonly at: Moment;
  readonly remarks: readonly string[];
  readonly resultRemarks: readonly EventSentence[];
  /** Whether the report shows another event between these times. If so, the call is split across several lines. */
  isInterrupted(from: Moment, to: Moment): boolean;
}

/** Long bodies are truncated, but keep the values that the violation mentions. */
export function callLines(fact: CallFact, run: FactsOfRun, context: CallContext): OrderedLine[] {
  const { values: wanted, violation } = run;
  const { at, remarks, resultRemarks, isInterrupted } = context;
  const { call, arrival, end } = fact;
  const { node, target } = call;
  const request = describeRequest(call, wanted) + placeOf(call);
  const abbreviations = [call.request.body, call.end?.reply?.body ?? ''].map((body) => ({
    long: excerpt(body, BODY_WIDTH, wanted),
    short: excerpt(body, SHORT_BODY_WIDTH, wanted),
  }));
  const lineOf = (moment: Moment, text: string, notes: readonly string[] = []): OrderedLine => ({
    at: moment,
    text,
    remarks: notes,
    call: call.id,
    place: ownPlaceOf(call),
    mentions: resultRemarks.flatMap(({ mentions = [] }) => mentions),
    abbreviations: abbreviations.filter(({ long, short }) => long !== short && text.includes(long)),
  });
  if (call.isPushed === true) return [lineOf(at, request, remarks)];
  const name = `${describeTitle(call, wanted)} (#${at.eventIndex})`;
  const lines: OrderedLine[] = [];
  const ofRequest = [...fact.cuts, ...remarks];
  if (arrival !== undefined && arrival.order !== at.order) {
    const late = `${describeDuration(arrival.atMicros - at.atMicros)} after it was sent`;
    if (isInterrupted(at, arrival) || (end !== undefined && end.order < arrival.order))
      lines.push(lineOf(arrival, `${describeTarget(call)} receives ${name} from ${node}, ${late}`));
    else if (arrival.atMicros - at.atMicros >= SLOW_MICROS) ofRequest.push(`arrives ${late}`);
  }
  const tookMicros = (end ?? violation).atMicros - fact.at.atMicros;
  const result = end === undefined ? describeWait(fact, tookMicros) : describeReply(call, wanted);
  const isUndelivered = arrival === undefined && (end === undefined || call.end!.isFailed) && !call.file;
  const ofResult = [
    ...(end !== undefined && tookMicros >= SLOW_MICROS ? [`after ${describeDuration(tookMicros)}`] : []),
    ...(isUndelivered && result !== '' && result !== 'ECONNREFUSED' ? [`not delivered to ${target}`] : []),
    ...resultRemarks.map(({ text }) => text),
  ];
  const isApart =
    end !== undefined &&
    result !== '' &&
    end.eventIndex !== at.eventIndex &&
    (isInterrupted(at, end) || lines.some((line) => line.at.order < end.order));
  if (isApart)
    return [lineOf(at, request, ofRequest), ...lines, lineOf(end, `${node}: ${name} -> ${result}`, ofResult)];
  return [lineOf(at, result === '' ? request : `${request} -> ${result}`, [...ofResult, ...ofRequest]), ...lines];
}

/** Describes a request, such as `shop calls bank: POST /refunds {"order":7}`. */
export function describeRequest(call: RunCall, wanted: readonly string[]): string {
  const { node, target, file, replies, title, request } = call;
  if (call.isPushed === true) return `${node} ${describeTitle(call, wanted)} from ${target}`;
  const caller = file ? node : `${node} ${replies === 'unknown' ? 'to' : 'calls'} ${describeTarget(call)}`;
  const isInTitle = call.isCommand === true || wordsOf(title).includes(wordsOf(request.body));
  const body = isInTitle ? '' : ` ${excerpt(request.body, BODY_WIDTH, wanted)}`;
  return `${caller}: ${describeTitle(call, wanted)}${body}`;
}

/** Collapses whitespace, so that a body can be compared with a title or outcome that was derived from it. */
function wordsOf(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}

function describeTitle(call: RunCall, wanted: readonly string[]): string {
  // Try the full script call first, because a long command's title is truncated.
  return excerptScriptCall(call, TITLE_WIDTH, wanted) ?? excerpt(call.title, TITLE_WIDTH, wanted);
}

/** Describes a completed call's reply, such as `201 Created {"id":7}`. */
export function describeReply({ end }: RunCall, wanted: readonly string[]): string {
  const { outcome, status, statusPhrase, reply } = end!;
  const body = excerpt(reply?.body ?? '', BODY_WIDTH, wanted);
  if (status === '') return '';
  // Express uses the status text as the default body.
  if (body === '' || body === statusPhrase || wordsOf(reply!.body) === outcome) return outcome;
  return body.startsWith(outcome) || body.startsWith(`(${outcome}`) ? body : `${outcome} ${body}`;
}

function describeWait({ node, orphaned, call, isIdle }: CallFact, waitedMicros: Micros): string {
  if (isIdle) return 'waiting for data';
  if (call.partialReply !== undefined) return `incomplete reply: ${excerpt(call.partialReply.body, BODY_WIDTH)}`;
  if (orphaned !== undefined) return call.file ? '' : `${node} exits before it handles a reply`;
  return waitedMicros < 5 * SLOW_MICROS ? '' : `no reply: still waiting after ${describeDuration(waitedMicros)}`;
}

function describeDuration(micros: Micros): string {
  if (micros > 0 && micros < 1_000) return `${micros / 1_000}ms`;
  return formatMicros(micros).replace(/\.?0{0,3}\d{3}s$/, 's');
}
