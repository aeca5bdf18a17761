/** Finds the first call that differs between a run and the same run without faults. */
import { ScenarioError, type Micros, type SourcePlace, type Timeline } from '@barksim/sim-core';
import { ActivityCollector } from '../../model/activity-collector.ts';
import type { RunCall } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { UUID } from '../../rendering/short-values.ts';
import { excerpt } from '../facts/excerpts.ts';
import {
  FREE_ORIGINS,
  isNetworkCall,
  ownPlaceOf,
  placeOf,
  type CallFact,
  type Fact,
  type FactsOfRun,
} from '../facts/facts.ts';
import { withOwnPlaces } from '../facts/own-places.ts';
import { valuesIn } from '../facts/values.ts';
import { describeReply, describeRequest } from '../sentences/call-lines.ts';

const REPLY_WIDTH = 60;
/** Matches times of day (ISO 8601, SQL, HTTP) and Unix timestamps in seconds, milliseconds or microseconds. */
const TIMESTAMP = /(?<!\d)\d\d:\d\d:\d\d(?:\.\d+)?|\b1[6-9]\d{8}(?:\d{3}){0,2}(?:\.\d+)?\b/g;

/** Masks the parts of a string that are expected to differ between runs. */
type Normalize = (text: string | undefined) => string | undefined;

export interface Difference {
  readonly atMicros: Micros;
  /** The reply that the fault-free run got instead, or the request that the failing run never sent. */
  readonly text: string;
  /** The call whose result differs. Undefined if the difference is a missing call. */
  readonly fact?: CallFact;
  /** For a missing call, the node that should have made it. */
  readonly omittedBy?: string;
  /** The source line that `text` cites. */
  readonly mentions?: readonly SourcePlace[];
}

/**
 * Reruns a seed without faults and returns the requests, queries and file operations that its processes made. Returns
 * undefined if the rerun needs a server that isn't installed.
 */
export function findHealthyCalls(timeline: Timeline, untilMicros: Micros): readonly RunCall[] | undefined {
  const { interventions: _interventions, ...plan } = timeline.plan;
  // Skip runs that test a pair of concurrent requests. Those can overlap even without a fault, so they are compared
  // with serial runs instead.
  if (plan.sharedSeed !== undefined) return undefined;
  const collector = new ActivityCollector(undefined, (): boolean => collector.originCount <= FREE_ORIGINS);
  try {
    timeline.traceActivityOf({ ...plan, faults: [] }, untilMicros, collector);
    return withOwnPlaces(collector.finish().calls);
  } catch (error) {
    if (timeline.serverRecordings !== undefined && error instanceof ScenarioError) return undefined;
    throw error;
  }
}

/**
 * Matches each request in the fault-free run with its counterpart in the failing run, and returns the first one that is
 * missing or has a different result. Timestamps and random ids are ignored.
 */
export function findFirstDifference(
  facts: readonly Fact[],
  healthy: readonly RunCall[],
  wanted: readonly string[] = [],
): Difference | undefined {
  const faultMicros = facts.find(({ kind }) => kind === 'fault')?.at.atMicros ?? 0;
  const normalize = normalizerOf(facts, healthy);
  const keyOf = ({ node, title }: RunCall): string => `${node} ${normalize(title)}`;
  const unpaired = Map.groupBy(facts.filter(isNetworkCall), ({ call }) => keyOf(call));
  const differences = healthy
    .filter(({ file }) => file === undefined)
    .flatMap((usual) => compare(unpaired.get(keyOf(usual))?.shift(), usual, normalize, wanted) ?? []);
  return differences.filter(({ atMicros }) => atMicros >= faultMicros).sort((a, b) => a.atMicros - b.atMicros)[0];
}

/** Masks timestamps and UUIDs, since any delay changes them. UUIDs that appear in both runs are kept. */
function normalizerOf(facts: readonly Fact[], healthy: readonly RunCall[]): Normalize {
  const idsOf = ({ title, request, end }: RunCall): string[] =>
    [title, request.body, end?.reply?.body].join(' ').match(UUID) ?? [];
  const usualIds = new Set(healthy.flatMap(idsOf));
  const ids = facts.filter(isNetworkCall).flatMap(({ call }) => idsOf(call));
  const sharedIds = new Set(ids.filter((id) => usualIds.has(id)));
  return (text) => text?.replaceAll(UUID, (id) => (sharedIds.has(id) ? id : '*')).replaceAll(TIMESTAMP, '*');
}

function compare(
  fact: CallFact | undefined,
  usual: RunCall,
  normalize: Normalize,
  wanted: readonly string[],
): Difference | undefined {
  if (fact === undefined)
    return { atMicros: usual.start.atMicros, ...describeMissing(usual, wanted), omittedBy: usual.node };
  if (usual.end === undefined) return undefined;
  const { end } = fact.call;
  const statusOf = ({ status, outcome }: NonNullable<RunCall['end']>): string => normalize(status ?? outcome)!;
  const isSame =
    end !== undefined &&
    statusOf(end) === statusOf(usual.end) &&
    normalize(end.reply?.body) === normalize(usual.end.reply?.body);
  if (isSame && fact.end !== undefined) return undefined;
  // A call that is still in flight could yet receive the same reply.
  if (fact.end === undefined && fact.call.fault === undefined && fact.at.atMicros > usual.end.atMicros)
    return undefined;
  return {
    atMicros: Math.max(usual.end.atMicros, fact.at.atMicros),
    text: excerpt(describeReply(usual, []), REPLY_WIDTH) || (usual.isSql ? 'a successful reply' : 'no error'),
    fact,
  };
}

/** Describes the first request that is sent only in the fault-free run and mentions one of `values`, such as an id. */
export function describeOmission(
  { facts, values }: FactsOfRun,
  healthy: readonly RunCall[],
): EventSentence | undefined {
  const normalize = normalizerOf(facts, healthy);
  const made = new Set(facts.filter(isNetworkCall).map(({ call }) => normalize(call.title)));
  const hasValue = ({ title }: RunCall): boolean => valuesIn(title).some((value) => values.includes(value));
  const omitted = healthy.find((call) => !call.file && !made.has(normalize(call.title)) && hasValue(call));
  return omitted && describeMissing(omitted, values);
}

function describeMissing(call: RunCall, wanted: readonly string[]): EventSentence {
  const place = ownPlaceOf(call);
  return { text: describeRequest(call, wanted) + placeOf(call), ...(place && { mentions: [place] }) };
}
