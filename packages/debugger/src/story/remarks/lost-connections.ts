/** The cause of a hang is often that a process never replaces a lost connection. Tells what it last did on it. */
import { formatMicros, SECOND, type Micros } from '@barksim/sim-core';
import type { EventMoment, RunActivity, RunCall, RunConnection } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { ownPlaceOf, placeOf } from '../facts/facts.ts';
import { describeRequest } from '../sentences/tell-calls.ts';

const MAX_LINES = 2;
/** A client may need this long to connect again. */
const RECONNECT_MICROS = 5 * SECOND;

export interface Loss {
  readonly connection: RunConnection;
  readonly lastCall: RunCall;
  /** When the connection has last worked, as far as it is known. */
  readonly at: EventMoment;
  /** The first call that has not arrived. */
  readonly undelivered: RunCall | undefined;
}

/** Returns the last losses after which a running process has no new connection at `endMicros`. */
export function findLastLosses(activity: RunActivity, endMicros: Micros): Loss[] {
  const { holdings = {} } = activity;
  const losses = findLosses(activity, endMicros, ({ node, id }) =>
    (holdings[node] ?? []).some(({ kind, connections }) => kind === 'lost connection' && connections?.includes(id)),
  );
  losses.sort((a, b) => a.at.eventIndex - b.at.eventIndex);
  const lastOfPairs = new Map(losses.map((loss) => [`${loss.connection.node} ${loss.connection.target}`, loss]));
  return [...lastOfPairs.values()].slice(-MAX_LINES);
}

/** Returns a line for each loss. */
export function describeLostConnections(
  losses: readonly Loss[],
  { connections = [] }: RunActivity,
  { violationIndex, endMicros }: { readonly violationIndex: number; readonly endMicros: Micros },
  wanted: readonly string[],
): EventSentence[] {
  return losses.map((loss) => {
    const { node, target } = loss.connection;
    const tries = connections.filter(
      (other) =>
        other.node === node && other.target === target && other.start.eventIndex >= loss.at.eventIndex && !other.opened,
    ).length;
    const sequel =
      tries === 0
        ? `does not try to connect to ${target} again`
        : `tries to connect to ${target} ${tries === 1 ? 'once' : `${tries} times`} in vain`;
    const place = ownPlaceOf(loss.lastCall);
    return {
      text: `${describeLoss(loss, violationIndex, wanted)}. Until ${formatMicros(endMicros)}, ${node} ${sequel}`,
      ...(place && { mentions: [place] }),
    };
  });
}

/** Returns the calls that these lines may tell. Needs no holdings. */
export function listLastCalls(activity: RunActivity, endMicros: Micros): RunCall[] {
  return findLosses(activity, endMicros, () => true).map(({ lastCall }) => lastCall);
}

/** `isAbandoned`: whether the process has the connection at the violation, although its other end is gone. */
function findLosses(
  { connections = [], calls }: RunActivity,
  endMicros: Micros,
  isAbandoned: (connection: RunConnection) => boolean,
): Loss[] {
  const callsById = new Map(calls.map((call) => [call.id, call]));
  return connections.flatMap((connection): Loss[] => {
    const { node, target, processEnds } = connection;
    const own = connection.calls.map((call) => callsById.get(call)!);
    const sent = own.filter(({ isPushed }) => isPushed !== true);
    const lastCall = sent.at(-1);
    if (lastCall === undefined || (processEnds?.client?.atMicros ?? Infinity) < endMicros) return [];
    const undelivered = sent.find(({ arrival }) => arrival === undefined);
    const at = undelivered?.start ?? breakOf(connection, lastCall) ?? (isAbandoned(connection) && lastCall.start);
    if (at === false || endMicros - at.atMicros < RECONNECT_MICROS) return [];
    const isLater = (moment: EventMoment | undefined): boolean => (moment?.eventIndex ?? 0) > at.eventIndex;
    const isReplaced = connections.some(
      (other) => other.node === node && other.target === target && isLater(other.opened),
    );
    // Any server of the same protocol may be a replica. A pool goes on with its other connections to the same server, but
    // these do not get the messages of a subscription.
    const takesOver = (call: RunCall): boolean =>
      call.target === target ? own.length === sent.length : call.protocol === lastCall.protocol;
    const goesOn = calls.some((call) => call.node === node && isLater(call.start) && call.arrival && takesOver(call));
    return isReplaced || goesOn ? [] : [{ connection, lastCall, at, undelivered }];
  });
}

/** Returns the end of a connection, unless it is orderly: the client closes it, or a running server that owes no reply. */
function breakOf({ end, processEnds }: RunConnection, lastCall: RunCall): EventMoment | undefined {
  if (end?.cause === undefined) return undefined;
  const isServerGone = (processEnds?.server?.eventIndex ?? Infinity) <= end.eventIndex;
  const isAnswered = lastCall.end !== undefined && (!lastCall.end.isFailed || lastCall.end.reply !== undefined);
  return end.cause === 'EOF' && isAnswered && !isServerGone ? undefined : end;
}

/** Tells the steps in their order. They may follow the violation, because a run waits for a recovery. */
function describeLoss(
  { connection, lastCall, undelivered }: Loss,
  violationIndex: number,
  wanted: readonly string[],
): string {
  const { node, target, end } = connection;
  const silence = undelivered ? `, on which no call has arrived since ${formatMicros(undelivered.start.atMicros)}` : '';
  const last =
    lastCall.start.eventIndex > violationIndex ? 'The run goes on, and its last call is' : 'Its last call is';
  const ending =
    end === undefined
      ? `${node} keeps it open`
      : `${end.cause === undefined ? `${node} closes it` : `It ends with ${end.cause}`} at ${formatMicros(end.atMicros)}`;
  return [
    `A lost connection from ${node} to ${target}${silence}`,
    `${last} at ${formatMicros(lastCall.start.atMicros)}: ${describeRequest(lastCall, wanted)}${placeOf(lastCall)}`,
    ending,
  ].join('. ');
}
