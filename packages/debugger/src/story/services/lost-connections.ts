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
  const { connections = [], calls, crashes, exits, holdings = {} } = activity;
  const callsById = new Map(calls.map((call) => [call.id, call]));
  const losses = connections.flatMap((connection): Loss[] => {
    const { id, node, target, start, end } = connection;
    const own = connection.calls.map((call) => callsById.get(call)!);
    const sent = own.filter(({ isPushed }) => isPushed !== true);
    const lastCall = sent.at(-1);
    if (lastCall === undefined) return [];
    const undelivered = sent.find(({ arrival }) => arrival === undefined);
    const isAbandoned = holdings[node]?.some(({ lostConnections }) => lostConnections?.includes(id));
    const at = undelivered?.start ?? (end?.cause === undefined ? isAbandoned === true && lastCall.start : end);
    if (at === false || endMicros - at.atMicros < RECONNECT_MICROS) return [];
    const isLater = (moment: EventMoment | undefined): boolean => (moment?.eventIndex ?? 0) > at.eventIndex;
    const isSamePair = (other: RunCall | RunConnection): boolean => other.node === node && other.target === target;
    const hasEnded = [...crashes, ...exits].some(
      (each) => each.node === node && each.eventIndex > start.eventIndex && each.atMicros < endMicros,
    );
    const isReplaced = connections.some((other) => isSamePair(other) && isLater(other.opened));
    // A pool goes on with its other connections, but these do not get the messages of a subscription.
    const goesOn =
      own.length === sent.length && calls.some((call) => isSamePair(call) && isLater(call.start) && call.arrival);
    return hasEnded || isReplaced || goesOn ? [] : [{ connection, lastCall, at, undelivered }];
  });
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
        ? 'does not try to connect again'
        : `tries to connect ${tries === 1 ? 'once' : `${tries} times`} in vain`;
    const place = ownPlaceOf(loss.lastCall);
    return {
      text: `${describeLoss(loss, wanted)}. Until ${formatMicros(endMicros)}, ${node} ${sequel}`,
      ...(place && { mentions: [place] }),
    };
  });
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
