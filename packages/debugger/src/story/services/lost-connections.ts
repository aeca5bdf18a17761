/** The cause of a hang is often that a process never replaces a lost connection. Tells what it last did on it. */
import { formatMicros, SECOND, type Micros } from '@barksim/sim-core';
import type { EventMoment, RunActivity, RunCall, RunConnection } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { ownPlaceOf, placeOf } from './facts.ts';
import { describeRequest } from './tell-calls.ts';

const MAX_LINES = 2;
/** A client may need this long to connect again. */
const RECONNECT_MICROS = 5 * SECOND;

interface Loss {
  readonly connection: RunConnection;
  readonly lastCall: RunCall;
  /** When the connection has last worked, as far as it is known. */
  readonly at: EventMoment;
  /** The first call that has not arrived. */
  readonly undelivered: RunCall | undefined;
}

/** Returns a line for each of the last losses after which a running process has no new connection at `endMicros`. */
export function describeLostConnections(
  activity: RunActivity,
  endMicros: Micros,
  wanted: readonly string[],
): EventSentence[] {
  const { connections = [], holdings = {} } = activity;
  const losses = findLosses(activity, endMicros, ({ node, id }) =>
    (holdings[node] ?? []).some(({ lostConnections }) => lostConnections?.includes(id)),
  );
  losses.sort((a, b) => a.at.eventIndex - b.at.eventIndex);
  const lastOfPairs = new Map(losses.map((loss) => [`${loss.connection.node} ${loss.connection.target}`, loss]));
  return [...lastOfPairs.values()].slice(-MAX_LINES).map((loss) => {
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
      text: `${describeLoss(loss, wanted)}. Until ${formatMicros(endMicros)}, ${node} ${sequel}`,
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

function describeLoss({ connection: { target, end }, lastCall, undelivered }: Loss, wanted: readonly string[]): string {
  const last = `${formatMicros(lastCall.start.atMicros)}: ${describeRequest(lastCall, wanted)}${placeOf(lastCall)}`;
  const silence =
    undelivered && `Nothing has reached ${target} on it since ${formatMicros(undelivered.start.atMicros)}`;
  const ending =
    end === undefined
      ? `${lastCall.node} keeps it open`
      : `${end.cause === undefined ? `${lastCall.node} closes it` : `It ends with ${end.cause}`} at ${formatMicros(end.atMicros)}`;
  return [`Last call on a lost connection, at ${last}`, ...(silence === undefined ? [] : [silence]), ending].join('. ');
}
