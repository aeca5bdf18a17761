/** Finds calls in a run's activity. */
import type { RunActivity, RunCall } from './run-activity.ts';

/** A call that starts, reaches its target or ends during a given event. */
export interface CallStep {
  readonly call: RunCall;
  /** `whole` means that the call starts and ends in the same event, as most file operations do. */
  readonly phase: 'start' | 'arrival' | 'end' | 'whole';
}

/** Returns the calls that start, arrive or end in an event, oldest call first. */
export function findSteps({ calls }: RunActivity, event: number): CallStep[] {
  return calls.flatMap((call): CallStep[] => {
    const [starts, arrives, ends] = [call.start, call.arrival, call.end].map((moment) => moment?.eventIndex === event);
    if (starts) return [{ call, phase: ends ? 'whole' : 'start' }];
    if (ends) return [{ call, phase: 'end' }];
    return arrives ? [{ call, phase: 'arrival' }] : [];
  });
}

/** Returns the call that an event is about: the first request that it starts, or else any call that it affects. */
export function findMainCall(activity: RunActivity, event: number): RunCall | undefined {
  const steps = findSteps(activity, event);
  const starting = steps.filter(({ call }) => call.start.eventIndex === event);
  return (starting.find(({ call }) => call.file === undefined) ?? starting[0] ?? steps[0])?.call;
}

/** Returns the call that an event is about, or else the last call that started before it. */
export function findCurrentCall(activity: RunActivity, event: number): RunCall | undefined {
  return findMainCall(activity, event) ?? activity.calls.findLast(({ start }) => start.eventIndex <= event);
}

/** Returns the calls that contain all `words`, ignoring case. With no words, returns all except file operations. */
export function searchCalls({ calls }: RunActivity, words: readonly string[]): RunCall[] {
  if (words.length === 0) return calls.filter(({ file }) => file === undefined);
  return calls.filter(({ node, target, protocol, title, request, end, partialReply, fault }) => {
    const status = end === undefined ? 'no reply' : `${end.outcome} ${end.isFailed ? 'failed' : ''}`;
    const bodies = [request.body, (end?.reply ?? partialReply)?.body];
    const text = [node, target, protocol, title, status, fault && `fault ${fault}`, ...bodies].join('\n').toLowerCase();
    return words.every((word) => text.includes(word.toLowerCase()));
  });
}
