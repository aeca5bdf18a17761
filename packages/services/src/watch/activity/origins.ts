/**
 * Finds the line of the user's code from which the running code follows, also after promises, ticks and timers. This takes a
 * stack trace for each of them, so it only runs while a run traces its activity, in the events for which the trace wants it.
 *
 * Pools and queues run the call of one line in the context of another. An origin is therefore only certain by itself if
 * no package and no stream has had control since that line. `guest-activity.ts` looks for evidence in the other cases.
 */
import { createHook, executionAsyncId, executionAsyncResource } from 'node:async_hooks';
import { promiseHooks } from 'node:v8';
import {
  currentCalls,
  findCurrentGuest,
  isOfPromiseHooks,
  isOfWritableStreams,
  lineOfCall,
  ownerOfCall,
  type Guest,
  type Timeout,
} from '@barksim/processes';
import type { IncomingRequest } from '../incoming-requests.ts';
import type { GuestActivity } from './guest-activity.ts';

/** The hooks of promises are global, so they look up the process that is running. */
export const activities: WeakMap<Guest, GuestActivity> = new WeakMap();

/** Returns undefined unless the run traces its activity. */
export function findActivity(guest: Guest | null): GuestActivity | undefined {
  return guest === null ? undefined : activities.get(guest);
}

/** A request that a process handles. */
export interface HandledRequest {
  readonly id: string;
  readonly record: IncomingRequest;
}

/** One execution of a line of the user's code. */
export interface Origin {
  /** The line, and then its callers in the user's code. */
  readonly calls: readonly NodeJS.CallSite[];
  readonly request: HandledRequest | undefined;
  /** Number of promises that were created during it, and are not settled. */
  pendingPromises: number;
}

/** A step of the workload that has not ended. */
export interface OpenStep {
  /** Such as `pay (id7)`. */
  readonly title: string;
  /** The lines that have run for it and may still wait, in order. */
  origins: readonly Origin[];
}

export interface SetTimer {
  readonly timer: Timeout;
  /** The innermost line that has set it, also if that is in a package. */
  readonly call: NodeJS.CallSite;
}

/** The trigger of the running work. A request may have set the timer. */
export interface Trigger {
  readonly request?: HandledRequest | undefined;
  readonly timer?: SetTimer | undefined;
}

export interface Context {
  readonly origin?: Origin | undefined;
  readonly request?: HandledRequest | undefined;
  readonly step?: OpenStep | undefined;
  readonly trigger?: Trigger | undefined;
  /** The `eventCount` at which the context was made. Missing for a timer, whose callback always has its trigger. */
  readonly event?: number | undefined;
  /** Whether the line is on the stack. */
  readonly isOnStack?: boolean;
  /** Whether only Node.js has had control since the line, and none of its streams has queued a write. */
  readonly isCertain?: boolean;
}

/** Later promises and callbacks of an event get no origin. The stack traces of a busy loop would take minutes. */
const MAX_TRACES_PER_EVENT = 50_000;

const contexts = new WeakMap<object, Context>();
/** The origins that count a promise as pending. */
const creators = new WeakMap<object, Origin>();
/** Number of events that have ended. */
let eventCount = 0;
/** Number of promises and callbacks of the running event. */
let resourceCount = 0;
/** The async resource of the timer that was set last. */
let newestTimeout: object | undefined;
/** The origins of the running callback, by their place. */
let running = { id: -1, origins: new Map<string, Origin>() };

function ownerOf(call: NodeJS.CallSite): ReturnType<typeof ownerOfCall> {
  return ownerOfCall(call, findActivity(findCurrentGuest())?.ownPackages);
}

function inheritedContext(): Context {
  return contexts.get(executionAsyncResource()) ?? {};
}

export function currentContext(calls: readonly NodeJS.CallSite[] = currentCalls()): Context {
  const inherited = inheritedContext();
  let [hasPackage, hasStream] = [false, false];
  for (const call of calls) {
    if (call.isAsync()) break;
    const owner = ownerOf(call);
    if (owner === 'user') {
      const { request } = inherited;
      return {
        origin: originAt(usersCalls(calls), request),
        request,
        isOnStack: true,
        isCertain: !hasPackage,
      };
    }
    hasPackage ||= owner === 'package';
    hasStream ||= isOfWritableStreams(call.getFileName() ?? '');
  }
  return { ...inherited, isOnStack: false, isCertain: inherited.isCertain === true && !hasPackage && !hasStream };
}

/** Leaves out each `new Promise` whose executor is among them. */
function usersCalls(calls: readonly NodeJS.CallSite[]): NodeJS.CallSite[] {
  const isOfUser = (at: number): boolean => at >= 0 && ownerOf(calls[at]!) === 'user';
  return calls.filter((_, at) => isOfUser(at) && !(isOfUser(at - 2) && calls[at - 1]!.getFunctionName() === 'Promise'));
}

function originAt(calls: readonly NodeJS.CallSite[], request: HandledRequest | undefined): Origin {
  if (running.id !== executionAsyncId()) forgetRunningOrigins();
  // A deep stack has no room for the callers that await it.
  const key = `${calls
    .filter((call) => !call.isAsync())
    .map((call) => `${call.getFileName()}:${lineOfCall(call)}`)
    .join()} ${request?.id}`;
  const known = running.origins.get(key);
  if (known !== undefined) return known;
  const origin = { calls, request, pendingPromises: 0 };
  running.origins.set(key, origin);
  if (request !== undefined) findActivity(findCurrentGuest())?.noteHandling(origin);
  const { step } = inheritedContext();
  if (step !== undefined) step.origins = [...step.origins.filter(({ pendingPromises }) => pendingPromises > 0), origin];
  return origin;
}

/** Call this after each event, because all events start in the same callback of Node.js. */
export function endEventOfOrigins(): void {
  eventCount += 1;
  resourceCount = 0;
  forgetRunningOrigins();
}

function forgetRunningOrigins(): void {
  running = { id: executionAsyncId(), origins: new Map() };
}

/** Says that the running callback, and all that follows from it, handles this request. */
export function enterRequest(request: HandledRequest | undefined): void {
  const resource = executionAsyncResource();
  // Any other resource is the one in which the whole run executes.
  if (contexts.has(resource)) contexts.set(resource, { request, trigger: { request }, event: eventCount });
}

/** Says that the rest of the running callback, and all that follows from it, belongs to this step. */
export function enterStep(step: OpenStep): void {
  const resource = executionAsyncResource();
  if (contexts.has(resource)) contexts.set(resource, { ...inheritedContext(), step });
}

/** Says that the callback of the timer that was set last, and all that follows from it, is the work of this timer. */
export function enterTimer(timer: Timeout, calls: readonly NodeJS.CallSite[]): void {
  const call = calls.find((each) => ownerOf(each) !== undefined);
  if (newestTimeout !== undefined && call !== undefined) {
    const trigger = { ...triggerOf(newestTimeout), timer: { timer, call } };
    contexts.set(newestTimeout, { ...contexts.get(newestTimeout), trigger, event: undefined });
  }
  newestTimeout = undefined;
}

/**
 * A trigger lasts for one event, or until its request is finished. Later, the same context may handle other work, such as
 * the messages of a connection that the request has opened.
 */
function runningTrigger({ trigger, event = eventCount }: Context, activity: GuestActivity): Trigger | undefined {
  const isRunning =
    event === eventCount || (trigger?.request !== undefined && activity.isHandling(trigger.request.record));
  return isRunning ? trigger : undefined;
}

/** Returns the trigger of the code that has created a promise or another async resource. */
export function triggerOf(resource: object): Trigger {
  return contexts.get(resource)?.trigger ?? {};
}

/** Returns the line of the user's code that has got a promise from a call, if it is known. */
export function creatorOf(promise: Promise<unknown>): NodeJS.CallSite | undefined {
  const { origin, isOnStack } = contexts.get(promise) ?? {};
  return isOnStack === true ? origin!.calls[0] : undefined;
}

/**
 * An async function creates its promise in its first line. A query that it returns starts in the context of that promise,
 * and so belongs to the line that has called the function.
 */
function withoutEntry(calls: readonly NodeJS.CallSite[]): readonly NodeJS.CallSite[] {
  const creator = calls.findLastIndex((call) => isOfPromiseHooks(call.getFileName() ?? '')) + 1;
  return calls[creator] !== undefined && ownerOf(calls[creator]) === 'user' ? calls.toSpliced(creator, 1) : calls;
}

const hook = createHook({
  init(_id, type, triggerId, resource) {
    const activity = findActivity(findCurrentGuest());
    if (activity === undefined) return;
    if (type === 'Timeout') newestTimeout = resource;
    const inherited = inheritedContext();
    const begun = { trigger: runningTrigger(inherited, activity), event: eventCount, step: inherited.step };
    resourceCount += 1;
    if (resourceCount > MAX_TRACES_PER_EVENT || !activity.trace.wantsOrigin())
      return void contexts.set(resource, { request: inherited.request, ...begun });
    const isUnchained = type === 'PROMISE' && triggerId === executionAsyncId();
    const context = currentContext(isUnchained ? withoutEntry(currentCalls()) : currentCalls());
    contexts.set(resource, { ...context, ...begun });
    if (type !== 'PROMISE' || context.isOnStack !== true) return;
    creators.set(resource, context.origin!);
    context.origin!.pendingPromises += 1;
  },
});

function onSettled(promise: Promise<unknown>): void {
  const creator = creators.get(promise);
  if (creators.delete(promise)) creator!.pendingPromises -= 1;
  const origin = contexts.get(promise)?.origin;
  if (origin !== undefined && inheritedContext().origin === undefined)
    findActivity(findCurrentGuest())?.noteWoken(origin);
}

let followers = 0;
let stopWatching: Function | undefined;

/** Follows the contexts until the result is called. */
export function followOrigins(): () => void {
  followers += 1;
  if (followers === 1) {
    resourceCount = 0;
    hook.enable();
    stopWatching = promiseHooks.onSettled(onSettled);
  }
  return () => {
    followers -= 1;
    if (followers > 0) return;
    hook.disable();
    stopWatching!();
  };
}
