/** Tells a call: in one line, or in two or three if something that the story tells happens while it is in progress. */
import { formatMicros, MILLISECOND, type Micros } from '@barksim/sim-core';
import type { RunCall } from '../../model/run-activity.ts';
import { withRemark } from '../../model/run-event.ts';
import { excerpt } from './excerpts.ts';
import type { CallFact, Moment } from './facts.ts';

export interface ToldLine {
  readonly at: Moment;
  readonly text: string;
}

/** A longer way or wait is worth telling. */
const SLOW_MICROS: Micros = 100 * MILLISECOND;
const TITLE_WIDTH = 110;
const BODY_WIDTH = 100;

/** Returns the moment at which a call is told: when its target gets it, unless it is slow to get there. */
export function momentOf({ at, arrival }: CallFact): Moment {
  return arrival !== undefined && arrival.atMicros - at.atMicros < SLOW_MICROS ? arrival : at;
}

export interface CallContext {
  /** The words that a shortened body should show. */
  readonly wanted: readonly string[];
  readonly remarks: readonly string[];
  readonly endMicros: Micros;
  /** Whether the story tells something between two moments that the reader must see in order. */
  isInterrupted(from: Moment, to: Moment): boolean;
}

export function tellCall(fact: CallFact, { wanted, remarks, endMicros, isInterrupted }: CallContext): ToldLine[] {
  const { call, arrival, end } = fact;
  const { node, target } = call;
  const at = momentOf(fact);
  const title = excerpt(call.title, TITLE_WIDTH, wanted);
  const place = call.place === undefined ? '' : ` (${call.place.file}:${call.place.line})`;
  const request = `${describeRequest(call, wanted)}${place}`;
  if (isPushed(call)) return [{ at, text: remarks.reduce(withRemark, request) }];
  const lines: ToldLine[] = [];
  const notes = [...fact.cuts, ...remarks];
  if (arrival !== undefined && arrival !== at) {
    const late = `${describeDuration(arrival.atMicros - at.atMicros)} after it was sent`;
    const isAfterEnd = end !== undefined && end.order < arrival.order;
    if (isAfterEnd || isInterrupted(at, arrival))
      lines.push({ at: arrival, text: `${target} receives ${title} of #${at.eventIndex} from ${node}, ${late}` });
    else notes.push(`arrives ${late}`);
  }
  let result = '';
  if (end === undefined) result = ` -> ${describeWait(fact, endMicros)}`;
  else {
    const reply = describeReply(call, wanted);
    const tookMicros = end.atMicros - fact.at.atMicros;
    const took = tookMicros < SLOW_MICROS ? [] : [`after ${describeDuration(tookMicros)}`];
    if ((reply !== '' && isInterrupted(at, end)) || lines.some((line) => line.at.order < end.order)) {
      const text = `${node}: ${title} of #${at.eventIndex} -> ${reply}`;
      lines.push({ at: end, text: took.reduce(withRemark, text) });
    } else {
      result = reply === '' ? '' : ` -> ${reply}`;
      notes.unshift(...took);
    }
  }
  const hasFailed = end === undefined || call.end!.isFailed;
  if (arrival === undefined && hasFailed && call.protocol !== 'file') notes.unshift(`${target} does not get it`);
  const text = request + result;
  return [{ at, text: notes.length === 0 ? text : `${text} [${notes.join('; ')}]` }, ...lines];
}

/** Such as `shop calls bank: POST /refunds {"order":7}`. */
export function describeRequest(call: RunCall, wanted: readonly string[]): string {
  const { node, target, protocol, title, request } = call;
  if (isPushed(call)) return `${node} ${excerpt(title, TITLE_WIDTH, wanted)} from ${target}`;
  const caller = protocol === 'file' ? node : `${node} ${protocol === 'other' ? 'to' : 'calls'} ${target}`;
  // The title of a command or a statement is its text.
  const isInTitle = protocol === 'redis' || protocol === 'sql' || title.includes(request.body.trim());
  const body = isInTitle ? '' : ` ${excerpt(request.body, BODY_WIDTH, wanted)}`;
  return `${caller}: ${excerpt(title, TITLE_WIDTH, wanted)}${body}`;
}

/** Whether this is a message of the target that replies to no call. */
function isPushed({ end }: RunCall): boolean {
  return end?.outcome === 'pushed';
}

/** Such as `201 Created {"id":7}`. The call must have ended. */
export function describeReply({ end }: RunCall, wanted: readonly string[]): string {
  const { outcome, reply } = end!;
  const body = excerpt(reply?.body ?? '', BODY_WIDTH, wanted);
  if (outcome === 'done' || outcome === 'sent') return '';
  if (body === '' || outcome === body) return outcome;
  return body.startsWith(outcome.replace(/…$/, '')) ? body : `${outcome} ${body}`;
}

function describeWait({ node, at, orphaned, call }: CallFact, endMicros: Micros): string {
  if (call.partialReply !== undefined) return `a reply that has not ended: ${excerpt(call.partialReply.body, BODY_WIDTH)}`;
  if (orphaned !== undefined) return `no reply before ${node} ends`;
  const waitedMicros = endMicros - at.atMicros;
  return waitedMicros < SLOW_MICROS ? 'no reply yet' : `no reply: still waits after ${describeDuration(waitedMicros)}`;
}

function describeDuration(micros: Micros): string {
  return formatMicros(micros).replace(/\.?0{0,3}\d{3}s$/, 's');
}
