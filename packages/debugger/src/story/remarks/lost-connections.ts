/** Describes lost connections that a process never replaced, a common cause of hangs. */
import { formatMicros, SECOND, type Micros } from '@barksim/sim-core';
import type { EventMoment, RunActivity, RunCall, RunConnection } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { ownPlaceOf, placeOf, type FactsOfRun } from '../facts/facts.ts';
import { describeRequest } from '../sentences/call-lines.ts';

const MAX_LINES = 2;
/** How long a client is given to reconnect. */
const RECONNECT_MICROS = 5 * SECOND;

export interface Loss {
  readonly connection: RunConnection;
  readonly lastCall: RunCall;
  /** The last moment at which the connection is known to have worked. */
  readonly at: EventMoment;
  /** The first call that never arrived. */
  readonly undelivered: RunCall | undefined;
}

/** Returns the latest lost connections that a running process still hasn't replaced when the run ends. */
export function findLastLosses({ activity, steps }: FactsOfRun): Loss[] {
  const losses = findLosses(activity, steps.model.timeline.endMicros);
  losses.sort((a, b) => a.at.eventIndex - b.at.eventIndex);
  const lastOfPairs = new Map(losses.map((loss) => [`${loss.connection.node} ${loss.connection.target}`, loss]));
  return [...lastOfPairs.values()].slice(-MAX_LINES);
}

/** Returns a story line for each lost connection. */
export function describeLostConnections(losses: readonly Loss[], run: FactsOfRun): EventSentence[] {
  const { connections = [] } = run.activity;
  return losses.map((loss) => {
    const { node, target } = loss.connection;
    const tries = connections.filter(
      (other) =>
        other.node === node && other.target === target && other.start.eventIndex >= loss.at.eventIndex && !other.opened,
    ).length;
    const sequel =
      tries === 0
        ? `had not tried to reconnect to ${target}`
        : `had failed to reconnect to ${target} ${tries === 1 ? 'once' : `${tries} times`}`;
    const place = ownPlaceOf(loss.lastCall);
    return {
      text: `${describeLoss(loss, run)}. As of ${formatMicros(run.steps.model.timeline.endMicros)}, ${node} ${sequel}`,
      ...(place && { mentions: [place] }),
    };
  });
}

function findLosses({ connections = [], calls, holdings = {} }: RunActivity, endMicros: Micros): Loss[] {
  const callsById = new Map(calls.map((call) => [call.id, call]));
  return connections.flatMap((connection): Loss[] => {
    const { id, node, target, processEnds } = connection;
    const own = connection.calls.map((call) => callsById.get(call)!);
    const sent = own.filter(({ isPushed }) => isPushed !== true);
    const lastCall = sent.at(-1);
    if (lastCall === undefined || (processEnds?.client?.atMicros ?? Infinity) < endMicros) return [];
    const undelivered = sent.find(({ arrival }) => arrival === undefined);
    const isAbandoned = holdings[node]?.some(
      (held) => held.kind === 'lost connection' && held.connections?.includes(id),
    );
    const at = undelivered?.start ?? breakOf(connection, lastCall) ?? (isAbandoned === true && lastCall.start);
    if (at === false || endMicros - at.atMicros < RECONNECT_MICROS) return [];
    const isLater = (moment: EventMoment | undefined): boolean => (moment?.eventIndex ?? 0) > at.eventIndex;
    const isReplaced = connections.some(
      (other) => other.node === node && other.target === target && isLater(other.opened),
    );
    // Any server that speaks the same protocol could be a replica. A pool can also use its other connections to the
    // same server, but they don't receive this connection's subscription messages.
    const takesOver = (call: RunCall): boolean =>
      call.target === target ? own.length === sent.length : call.protocol === lastCall.protocol;
    const continues = calls.some(
      (call) => call.node === node && isLater(call.start) && call.arrival && takesOver(call),
    );
    return isReplaced || continues ? [] : [{ connection, lastCall, at, undelivered }];
  });
}

/**
 * Returns when a connection broke. Returns undefined if it was closed normally: by the client, or by a server that had
 * answered the last call and kept running.
 */
function breakOf({ end, processEnds }: RunConnection, lastCall: RunCall): EventMoment | undefined {
  if (end?.cause === undefined) return undefined;
  const isServerGone = (processEnds?.server?.eventIndex ?? Infinity) <= end.eventIndex;
  const isAnswered = lastCall.end !== undefined && (!lastCall.end.isFailed || lastCall.end.reply !== undefined);
  return end.cause === 'EOF' && isAnswered && !isServerGone ? undefined : end;
}

/** Describes a lost connection. It may mention events after the violation, since a run can continue past that. */
function describeLoss({ connection, lastCall, undelivered }: Loss, { violation, values }: FactsOfRun): string {
  const { node, target, end } = connection;
  const silence = undelivered ? `, and calls stopped arriving at ${formatMicros(undelivered.start.atMicros)}` : '';
  const last =
    lastCall.start.eventIndex > violation.eventIndex ? 'Its last call came after the violation,' : 'Its last call was';
  const closing = end?.cause === undefined ? `${node} closed the connection` : `It ended with ${end.cause}`;
  const ending = end === undefined ? `${node} kept the connection open` : `${closing} at ${formatMicros(end.atMicros)}`;
  return [
    `A connection from ${node} to ${target} was lost${silence}`,
    `${last} at ${formatMicros(lastCall.start.atMicros)}: ${describeRequest(lastCall, values)}${placeOf(lastCall)}`,
    ending,
  ].join('. ');
}
