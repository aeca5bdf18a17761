/**
 * Finds the running code's origin: the line of user code that started it, across promises, ticks and timers. That takes
 * a stack trace for each of them, so it's only done while tracing, and only in events that `wantsOrigin` selects.
 *
 * A pool or queue can run one caller's query in another caller's async context. So an origin is only certain if no
 * dependency or stream has run since that line. In other cases, `guest-activity.ts` looks for more evidence.
 */
import { createHook, executionAsyncId, executionAsyncResource } from 'node:async_hooks';
import { promiseHooks } from 'node:v8';
import {
  currentCalls,
  findCurrentGuest,
  isHandleType,
  isOfPromiseHooks,
  isOfWritableStreams,
  lineOfCall,
  ownerOfCall,
  type Guest,
  type Timeout,
} from '@barksim/processes';
import type { IncomingRequest } from '../incoming-requests.ts';
import type { GuestActivity } from './guest-activity.ts';

/** Lets the promise hooks, which are global, find the tracer for the running process. */
export const activities: WeakMap<Guest, GuestActivity> = new WeakMap();

/** Returns a process's tracer, or undefined if the run isn't tracing activity. */
export function findActivity(guest: Guest | null): GuestActivity | undefined {
  return guest === null ? undefined : activities.get(guest);
}

export interface HandledRequest {
  readonly id: string;
  readonly record: IncomingRequest;
}

/** One execution of a line of the user's code. */
export interface Origin {
  /** The line, and then its callers in the user's code. */
  readonly calls: readonly NodeJS.CallSite[];
  readonly request: HandledRequest | undefined;
  /** The number of promises created by this execution that haven't settled yet. */
  pendingPromises: number;
}

export interface OpenStep {
  /** The step's name and id, such as `pay (id7)`. */
  readonly title: string;
  /** The source lines at which the step may still be awaiting a promise, oldest first. */
  origins: readonly Origin[];
}

export interface SetTimer {
  readonly timer: Timeout;
  /** The innermost line that set the timer, even if it's in a dependency. */
  readonly call: NodeJS.CallSite;
}

/** The request or timer that started the running code. Both fields are set if a request set the timer. */
export interface Trigger {
  readonly request?: HandledRequest | undefined;
  readonly timer?: SetTimer | undefined;
}

export interface Context {
  readonly origin?: Origin | undefined;
  readonly request?: HandledRequest | undefined;
  readonly step?: OpenStep | undefined;
  readonly trigger?: Trigger | undefined;
  /** The number of the event that created this context. Not set for timer callbacks, which run in later events. */
  readonly event?: number | undefined;
  /** Whether `origin` was found on the call stack, rather than inherited from the parent async context. */
  readonly isOnStack?: boolean;
  /** Whether `origin` is reliable: no dependency or writable stream, which may queue work, has run since that line. */
  readonly isCertain?: boolean;
}

/** Caps the stack traces captured per event, since a busy loop would take minutes. Later calls get no source line. */
const MAX_TRACES_PER_EVENT = 50_000;

const contexts = new WeakMap<object, Context>();
/** Maps each pending promise to the line of user code that created it. */
const creators = new WeakMap<object, Origin>();
/** Number of events that have ended. */
let eventCount = 0;
/** Number of promises and callbacks created during the current event. */
let resourceCount = 0;
/** The async resource of the most recently set timer. */
let newestTimeout: object | undefined;
/** The lines of user code seen so far in the running callback, keyed by call stack. */
let running = { id: -1, origins: new Map<string, Origin>() };

function ownerOf(call: NodeJS.CallSite): ReturnType<typeof ownerOfCall> {
  return ownerOfCall(call, findActivity(findCurrentGuest())?.ownPackages);
}

function inheritedContext(): Context {
  return contexts.get(executionAsyncResource()) ?? {};
}

export function currentContext(calls: readonly NodeJS.CallSite[] = currentCalls()): Context {
  const inherited = inheritedContext();
  let hasPackage = false;
  let hasStream = false;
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

/**
 * Returns the stack frames in user code. For `new Promise(callback)`, keeps the frame inside the callback and drops the
 * frame that called the constructor.
 */
function usersCalls(calls: readonly NodeJS.CallSite[]): NodeJS.CallSite[] {
  const isUserCode = (at: number): boolean => at >= 0 && ownerOf(calls[at]!) === 'user';
  return calls.filter(
    (_, at) => isUserCode(at) && !(isUserCode(at - 2) && calls[at - 1]!.getFunctionName() === 'Promise'),
  );
}

function originAt(calls: readonly NodeJS.CallSite[], request: HandledRequest | undefined): Origin {
  if (running.id !== executionAsyncId()) forgetRunningOrigins();
  // Leave async frames out of the key, because they get cut off when the stack is deep.
  const frames = calls.filter((call) => !call.isAsync()).map((call) => `${call.getFileName()}:${lineOfCall(call)}`);
  const key = `${frames.join()} ${request?.id}`;
  const known = running.origins.get(key);
  if (known !== undefined) return known;
  const origin = { calls, request, pendingPromises: 0 };
  running.origins.set(key, origin);
  if (request !== undefined) findActivity(findCurrentGuest())?.noteHandling(origin);
  const { step } = inheritedContext();
  if (step !== undefined) step.origins = [...step.origins.filter(({ pendingPromises }) => pendingPromises > 0), origin];
  return origin;
}

/** Resets the per-event state. Async hooks can't detect the end of an event, so call this after each one. */
export function endEventOfOrigins(): void {
  eventCount += 1;
  resourceCount = 0;
  forgetRunningOrigins();
}

function forgetRunningOrigins(): void {
  running = { id: executionAsyncId(), origins: new Map() };
}

/** Attributes the running callback, and all async work that it starts, to this request. */
export function enterRequest(request: HandledRequest | undefined): void {
  const resource = executionAsyncResource();
  // A resource without a context is a handle, or the one that the whole run executes in, so leave it alone.
  if (contexts.has(resource)) contexts.set(resource, { request, trigger: { request }, event: eventCount });
}

/** Attributes the rest of the running callback, and all async work that it starts, to this step. */
export function enterStep(step: OpenStep): void {
  const resource = executionAsyncResource();
  if (contexts.has(resource)) contexts.set(resource, { ...inheritedContext(), step });
}

/** Attributes the callback of the timer that was just set, and all async work that it starts, to that timer. */
export function enterTimer(timer: Timeout, calls: readonly NodeJS.CallSite[]): void {
  const call = calls.find((each) => ownerOf(each) !== undefined);
  if (newestTimeout !== undefined && call !== undefined) {
    const trigger = { ...triggerOf(newestTimeout), timer: { timer, call } };
    contexts.set(newestTimeout, { ...contexts.get(newestTimeout), trigger, event: undefined });
  }
  newestTimeout = undefined;
}

/**
 * Returns the request or timer that started an async context. Returns undefined once the context's event is over and
 * its request, if any, has finished. By then, the context may be handling unrelated work, such as messages on a pooled
 * connection.
 */
function runningTrigger({ trigger, event = eventCount }: Context, activity: GuestActivity): Trigger | undefined {
  const isRunning =
    event === eventCount || (trigger?.request !== undefined && activity.isHandling(trigger.request.record));
  return isRunning ? trigger : undefined;
}

/** Returns the request or timer whose handler created a promise or another async resource. */
export function triggerOf(resource: object): Trigger {
  return contexts.get(resource)?.trigger ?? {};
}

/** Returns the line of user code whose call returned this promise, if known. */
export function creatorOf(promise: Promise<unknown>): NodeJS.CallSite | undefined {
  const { origin, isOnStack } = contexts.get(promise) ?? {};
  return isOnStack === true ? origin!.calls[0] : undefined;
}

/**
 * Drops an async function's own frame from the stack captured when its promise is created. If the function returns a
 * lazy query (one that only runs when awaited), that query starts in the promise's context. Dropping the frame
 * attributes the query to the function's caller, rather than to the function's first line.
 */
function withoutEntry(calls: readonly NodeJS.CallSite[]): readonly NodeJS.CallSite[] {
  const creator = calls.findLastIndex((call) => isOfPromiseHooks(call.getFileName() ?? '')) + 1;
  return calls[creator] !== undefined && ownerOf(calls[creator]) === 'user' ? calls.toSpliced(creator, 1) : calls;
}

const hook = createHook({
  init(_id, type, triggerId, resource) {
    const activity = findActivity(findCurrentGuest());
    // The code that opened a connection says nothing about the cause of a later message on it.
    if (activity === undefined || isHandleType(type)) return;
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

/** Starts tracking async contexts, and returns a function that stops it. */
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
