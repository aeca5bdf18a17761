/** Works out how the calls of two racing requests interleaved. */
import { textAt } from '@barksim/sim-core';
import { startOfRace } from '../../model/trace-facts.ts';
import { listNames } from '../../rendering/values.ts';
import type { Causes } from '../chain/causes.ts';
import { touchSameData } from '../facts/accesses.ts';
import { isCall, placeOf, type CallFact, type FactsOfRun } from '../facts/facts.ts';

const MAX_TURNS = 4;
const NAMES = ['the first request', 'the second request'];
/** Matches session commands, which don't touch any data. */
const OF_SESSION = /^(BEGIN|START|COMMIT|ROLLBACK|SET|SHOW|login)\b.* to /;

export interface Overlap {
  /** The two requests, and the calls mentioned in `lines`. */
  readonly calls: readonly CallFact[];
  /** One line per turn, where a turn is a sequence of consecutive calls by one request. */
  readonly lines: readonly string[];
}

interface Turn {
  /** Which request made the calls: 0 or 1. */
  readonly owner: number;
  readonly calls: CallFact[];
}

/** Describes how two racing requests interleaved. Returns undefined if the violation isn't about a race. */
export function findOverlap({ facts, violation, tester }: FactsOfRun, causes: Causes): Overlap | undefined {
  const startMicros = startOfRace(violation);
  if (startMicros === undefined) return undefined;
  const calls = facts.filter(isCall).filter(({ at, call }) => at.atMicros >= startMicros && call.isHandshake !== true);
  const requests = calls.filter(({ node }) => node === tester).slice(0, NAMES.length);
  const held = calls.find(({ call }) => call.fault !== undefined);
  const made = calls.filter((fact) => fact.node !== tester && (fact === held || !OF_SESSION.test(fact.call.kind)));
  const writes = made.filter(({ call }) => call.isRead !== true);
  // A read isn't part of the race unless something writes the same data.
  const racing = made.filter(
    (fact) => fact === held || writes.includes(fact) || writes.some((write) => touchSameData(fact, write)),
  );
  const turns = listTurns(racing, requests, causes)
    .slice(0, MAX_TURNS)
    .map((turn) => ({ ...turn, calls: chooseCalls(turn.calls, held) }));
  return {
    calls: [...requests, ...turns.flatMap((turn) => turn.calls)],
    lines: turns.length === 0 ? requests.map(describeHandler) : turns.map((turn) => describeTurn(turn, held)),
  };
}

/** Sorts the calls by when they took effect, and groups consecutive calls made by the same request. */
function listTurns(calls: readonly CallFact[], requests: readonly CallFact[], causes: Causes): Turn[] {
  const ownerOf = (fact: CallFact | undefined): number =>
    fact === undefined ? -1 : Math.max(requests.indexOf(fact), ownerOf(causes.requestOf(fact)));
  // Behind a proxy, calls can't be traced to a request. Attribute them to the newest open request, because the earlier
  // request is being delayed.
  const latestAt = ({ at }: CallFact): number =>
    requests.findLastIndex((each) => each.at.order < at.order && at.order < (each.end?.order ?? Infinity));
  const findOwner = calls.some((fact) => ownerOf(fact) >= 0) ? ownerOf : latestAt;
  const orderOf = ({ arrival, at }: CallFact): number => (arrival ?? at).order;
  const turns: Turn[] = [];
  for (const fact of calls.toSorted((left, right) => orderOf(left) - orderOf(right))) {
    const owner = findOwner(fact);
    if (owner === turns.at(-1)?.owner) turns.at(-1)!.calls.push(fact);
    else if (owner >= 0) turns.push({ owner, calls: [fact] });
  }
  return turns;
}

/**
 * Picks up to three calls to show. `held` is the call that was delayed to provoke the race. We show the first call that
 * has the same `kind` as `held`, the read that precedes it, and the last write.
 */
function chooseCalls(calls: readonly CallFact[], held: CallFact | undefined): CallFact[] {
  const competing = calls.find(({ call }) => call.kind === held?.call.kind);
  const target = competing?.call.isRead === true ? undefined : competing?.call.target;
  const write = calls.findLast(({ call }) => call.isRead !== true && call.target === (target ?? call.target));
  const read = calls.slice(0, competing && calls.indexOf(competing)).findLast(({ call }) => call.isRead === true);
  return calls.filter((fact) => [read, competing, write].includes(fact));
}

function describeTurn({ owner, calls }: Turn, held: CallFact | undefined): string {
  const texts = calls.map((fact) => `${fact.call.kind}${placeOf(fact.call)}${fact === held ? ' [delayed]' : ''}`);
  return `${NAMES[owner]} issues ${listNames(texts)}`;
}

/** Returns a request's title and its handler's source line. Used for in-memory races, which have no calls to show. */
function describeHandler({ call }: CallFact, owner: number): string {
  return textAt(`${NAMES[owner]} is ${call.title}`, call.handlerPlaces?.[0]);
}
