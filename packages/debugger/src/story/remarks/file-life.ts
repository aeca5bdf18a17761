/**
 * Shows which files a Linux program wrote during a request, and what became of them. We can't see which file holds a
 * value, because it may be compressed or encoded, so this goes by time.
 */
import type { Micros, PastFileCall } from '@barksim/sim-core';
import { describeDamage, describeFileCall, joinWrites } from '@barksim/sim-core/internal';
import type { Narration } from '../../model/narration.ts';
import { factOf } from '../../model/trace-facts.ts';
import { isWrite } from '../facts/accesses.ts';
import {
  END_OF_EVENT,
  hasFailed,
  isFault,
  isLife,
  isNetworkCall,
  type Fact,
  type FactsOfRun,
  type Moment,
} from '../facts/facts.ts';
import { sends } from '../facts/values.ts';
import type { OrderedLine } from '../sentences/call-lines.ts';

const MAX_CALLS = 8;
const MAX_FAILED_CALLS = 2;
const FAILING: ReadonlySet<string> = new Set(['disk-errors', 'disk-full']);

interface TimedCall {
  readonly at: Moment;
  readonly endMicros: Micros;
  readonly call: PastFileCall;
}

/**
 * Follows the last request in the story (`shown`) that has written one of the violation's `values`. Returns no lines
 * unless the server restarted afterwards, because only then can its files explain anything.
 */
export function describeFileLife(shown: readonly Fact[], { facts, values, steps }: FactsOfRun): OrderedLine[] {
  const writes = facts
    .filter(isNetworkCall)
    .filter((fact) => shown.includes(fact) && isWrite(fact) && !hasFailed(fact));
  const { call, arrival, end } = writes.findLast((fact) => values.some((value) => sends(fact, value))) ?? {};
  if (call === undefined || arrival === undefined || end === undefined) return [];
  const node = call.target;
  const restarts = facts.filter((fact) => isLife(fact) && fact.node === node && fact.change.type === 'restart');
  if (!restarts.some(({ at }) => at.order > end.order)) return [];

  const all = listFileCalls(steps.narration.events, node).filter(({ at }) => at.eventIndex >= arrival.eventIndex);
  const during = all.filter(({ at }) => at.eventIndex <= end.eventIndex);
  const first = toLines(node, `file operations during #${arrival.eventIndex}`, during, end.atMicros);
  const later = all.slice(during.length);
  const removal = findRemoval(during, later);
  if (removal === undefined) return first;
  const boot = restarts.findLast(({ at }) => at.order < removal.at.order)?.at.order ?? 0;
  const lead = later.slice(0, later.indexOf(removal) + 1).filter(({ at }) => at.order > boot);
  return [...first, ...toLines(node, 'later file operations', lead, removal.at.atMicros)];
}

/** For each fault in the story that makes reads or writes fail at random, shows the last calls that it has hit. */
export function describeFailedCalls(shown: readonly Fact[], { events }: Narration): OrderedLine[] {
  const faults = shown.filter(isFault).filter(({ fault }) => fault.type === 'planned' && FAILING.has(fault.plan.kind));
  return [...new Set(faults.flatMap(({ targets }) => targets))].flatMap((node) => {
    const failed = listFileCalls(events, node).filter(({ call }) => call.error !== undefined);
    return failed
      .slice(-MAX_FAILED_CALLS)
      .map(({ at, call }) => ({ at, node, text: `${node}: ${describeFileCall(call)}` }));
  });
}

/** For each `bit-rot` fault in the story, shows what it has damaged. */
export function describeBitRot(shown: readonly Fact[], { events }: Narration): OrderedLine[] {
  return shown.filter(isFault).flatMap(({ at }) => {
    const { lines = [] } = events.find(({ header }) => header.i === at.eventIndex) ?? {};
    return lines.flatMap((line) => {
      const damaged = factOf(line, 'damage');
      return damaged === undefined ? [] : { at, node: line.node!, text: `${line.node}: ${describeDamage(damaged)}` };
    });
  });
}

function listFileCalls(events: Narration['events'], node: string): TimedCall[] {
  return events.flatMap(({ header: { i: eventIndex, atMicros }, lines }) => {
    const at = { eventIndex, atMicros, order: eventIndex + END_OF_EVENT };
    return lines.flatMap((line) => {
      const fact = line.node === node ? factOf(line, 'file-call') : undefined;
      return fact === undefined ? [] : { at, endMicros: atMicros + fact.durationMicros, call: fact.call };
    });
  });
}

/**
 * Returns the first of the `later` calls that removes or replaces a file that the `earlier` ones wrote, even under a
 * new name. A truncation only counts if there is no such call, because it may just as well make the file longer.
 */
function findRemoval(earlier: readonly TimedCall[], later: readonly TimedCall[]): TimedCall | undefined {
  const names = new Set<string>();
  let truncation: TimedCall | undefined;
  for (const [position, timed] of [...earlier, ...later].entries()) {
    const { syscall, path, dest, error } = timed.call;
    if (error !== undefined) continue;
    const isLater = position >= earlier.length;
    if (syscall === 'write' && !isLater) names.add(path);
    if (syscall === 'truncate' && isLater && names.has(path)) truncation ??= timed;
    const isErased = names.delete((syscall === 'unlink' ? path : dest) ?? '');
    if (isErased && isLater) return timed;
    if (dest !== undefined && names.delete(path)) names.add(dest);
  }
  return truncation;
}

/** Lists the last few calls at the time of the last one, and marks the syncs that haven't finished by `untilMicros`. */
function toLines(node: string, title: string, timed: readonly TimedCall[], untilMicros: Micros): OrderedLine[] {
  const calls: PastFileCall[] = [];
  for (const { call, endMicros } of timed) {
    const joined = joinWrites(calls.at(-1), call);
    if (joined !== undefined) calls.pop();
    calls.push(endMicros > untilMicros ? { ...call, error: 'unfinished' } : (joined ?? call));
  }
  if (calls.length === 0) return [];
  const texts = [...(calls.length > MAX_CALLS ? ['...'] : []), ...calls.slice(-MAX_CALLS).map(describeFileCall)];
  return [{ at: timed.at(-1)!.at, node, text: `${node}: ${title}: ${texts.join(', ')}` }];
}
