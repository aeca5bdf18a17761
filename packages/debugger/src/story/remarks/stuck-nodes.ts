/** Describes the nodes involved in a hang or leak: how far each handler got, and which resources are still open. */
import { SECOND, type Holding, type ReportedViolation } from '@barksim/sim-core';
import type { RunActivity, RunCall } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { isCall, ownPlaceOf, type FactsOfRun } from '../facts/facts.ts';
import type { Difference } from './first-difference.ts';
import { findUnanswered, type Symptoms } from '../chain/symptoms.ts';

const MAX_NODES = 2;
const MAX_HOLDINGS = 3;
/**
 * How long a request must wait to count as hung. This is just under the usual 1 s client timeout, which starts before
 * the request arrives.
 */
const HANG_MICROS = 0.9 * SECOND;
/** The built-in rules for hangs and leaks. */
const ABOUT_HOLDINGS = /^process\/(?:calls-end|answers|no-leak|retries-subside)$/;

/** Describes the line that a request's handler reached, and its nearest caller in another file. */
export function describeHandler({ handlerPlaces = [] }: RunCall): EventSentence | undefined {
  const [place] = handlerPlaces;
  if (place === undefined) return undefined;
  const caller = handlerPlaces.find(({ file }) => file !== place.file);
  const from = caller === undefined ? '' : `, called by ${caller.file}:${caller.line}`;
  return {
    text: `its handler got as far as ${place.file}:${place.line}${from}`,
    mentions: caller ? [place, caller] : [place],
  };
}

/** Returns a line for each node that is stuck, or none if the violation is neither a hang nor a leak. */
export function describeHoldings(symptoms: Symptoms, difference: Difference | undefined): EventSentence[] {
  const { holdings = {} } = symptoms.activity;
  const nodes = new Set(findStuckNodes(symptoms, difference).filter((node) => Object.hasOwn(holdings, node)));
  return [...nodes].slice(0, MAX_NODES).map((node) => {
    const held = holdings[node]!.filter(({ kind }) => kind !== 'task');
    const shown = held.slice(0, MAX_HOLDINGS).map((holding) => describeHolding(holding, symptoms));
    const parts = [
      ...shown.map(({ text }) => text),
      ...(held.length > shown.length ? [`${held.length - shown.length} more`] : []),
      ...(held.some(({ kind }) => kind === 'timer') ? [] : ['no timers']),
    ];
    return {
      text: `${node} is left with ${parts.join('; ')}`,
      mentions: shown.flatMap(({ mentions = [] }) => mentions),
    };
  });
}

/** Describes an open resource. For connections, adds the lines that last used them and might have leaked them. */
function describeHolding(holding: Holding, { activity, facts }: FactsOfRun): EventSentence {
  const places = (activity.connections ?? [])
    .filter(({ id }) => holding.connections?.includes(id))
    .flatMap(({ calls }) => {
      const ids = new Set(calls);
      const last = facts.filter(isCall).findLast(({ call }) => ids.has(call.id) && call.isPushed !== true);
      return (last && ownPlaceOf(last.call)) ?? [];
    });
  const users = new Map(places.map((place) => [`${place.file}:${place.line}`, place]));
  return {
    text: holding.text + (users.size === 0 ? '' : `, last used by ${[...users.keys()].join(' and ')}`),
    mentions: [...(holding.place ? [holding.place] : []), ...users.values()],
  };
}

/** Describes where the oldest unfinished workload step is waiting, unless the violation blames specific nodes. */
export function describeOpenStep({ nodes }: ReportedViolation, { holdings = {} }: RunActivity): EventSentence[] {
  if (nodes.length > 0) return [];
  return Object.entries(holdings).flatMap(([node, held]) =>
    held.flatMap(({ kind, text, place }) => (kind === 'task' ? { text: `${node}: ${text}`, mentions: [place!] } : [])),
  );
}

function findStuckNodes(symptoms: Symptoms, difference: Difference | undefined): string[] {
  const { violation, facts, ending } = symptoms;
  if (violation.property.startsWith('process/'))
    return ABOUT_HOLDINGS.test(violation.property) ? [...violation.nodes] : [];
  if (ending.length > 0 || violation.nodes.length > 0)
    return findUnanswered(symptoms)
      .filter(({ arrival, end }) => (end ?? violation).atMicros - arrival!.atMicros >= HANG_MICROS)
      .map(({ call }) => call.target);
  // No call leads to the violation, so look for nodes that are waiting on a lost connection or have gone silent.
  const holdings = Object.entries(symptoms.activity.holdings ?? {});
  const waiting = holdings.flatMap(([node, held]) => (held.some(({ kind }) => kind === 'lost connection') ? node : []));
  const { omittedBy, atMicros = 0 } = difference ?? {};
  const actsLater = facts.some(({ node, at }) => node === omittedBy && at.atMicros >= atMicros);
  return omittedBy === undefined || actsLater ? waiting : [...waiting, omittedBy];
}
