/**
 * Lists the platform functions and values that are forbidden during a run, and what to use instead. Some are only
 * forbidden in strict mode (`--strict`), because patching and restoring each one takes time.
 */
import { ContractError } from '../validation/contract-error.ts';

export interface GuardedCall {
  /** The path to the object that has the property, such as `['Date', 'prototype']`. Empty for globals. */
  readonly owner: readonly string[];
  readonly key: string;
  readonly instead: string;
  /** The guarded function's own methods, such as `now` for `Date`. */
  readonly members?: readonly string[];
  /** Whether even reading the property is forbidden, rather than just calling it. */
  readonly isValue?: boolean;
}

const VIRTUAL_TIME = 'node.clock.wall() or node.clock.monotonic()';
const VIRTUAL_TIMER = 'node.after()';
const SEEDED = 'node.random';
const SYNCHRONOUS = 'handlers that finish their work before they return';
const AN_OPTION = "the node's options";
const NO_LOCALE = '< and > to compare strings, and format values without a locale';
const NO_GARBAGE = 'ordinary references, because garbage collection timing differs between runs';
const ONE_THREAD = 'plain objects, because a run is single-threaded';
const A_MESSAGE = 'node.send() to reach a node that simulates the service';
const INTEGERS = 'integers and lookup tables, because this function rounds differently in different JavaScript engines';

function calls(owner: readonly string[], keys: readonly string[], instead: string): GuardedCall[] {
  return keys.map((key) => ({ owner, key, instead }));
}

function values(owner: readonly string[], keys: readonly string[], instead: string): GuardedCall[] {
  return keys.map((key) => ({ owner, key, instead, isValue: true }));
}

/** The nondeterministic APIs that throw if a handler uses them, in any run. */
export const GUARDED_ALWAYS: readonly GuardedCall[] = [
  { owner: [], key: 'Date', instead: VIRTUAL_TIME, members: ['now', 'parse', 'UTC'] },
  ...calls(['performance'], ['now'], VIRTUAL_TIME),
  { owner: ['process'], key: 'hrtime', instead: VIRTUAL_TIME, members: ['bigint'] },
  ...calls(['process'], ['uptime'], VIRTUAL_TIME),
  ...calls(
    ['Temporal', 'Now'],
    ['instant', 'plainDateISO', 'plainDateTimeISO', 'plainTimeISO', 'timeZoneId', 'zonedDateTimeISO'],
    VIRTUAL_TIME,
  ),
  ...calls(['Math'], ['random'], SEEDED),
  ...calls(['crypto'], ['getRandomValues', 'randomUUID'], SEEDED),
  ...calls([], ['setTimeout', 'setInterval', 'setImmediate'], VIRTUAL_TIMER),
  ...calls([], ['queueMicrotask'], SYNCHRONOUS),
  ...calls(['process'], ['nextTick'], SYNCHRONOUS),
  ...calls(['Promise', 'prototype'], ['then'], SYNCHRONOUS),
  ...calls([], ['fetch'], A_MESSAGE),
  ...values([], ['WebSocket', 'EventSource'], A_MESSAGE),
  ...values([], ['BroadcastChannel'], ONE_THREAD),
];

/** The additional APIs that throw in strict mode (`--strict`). */
export const GUARDED_STRICTLY: readonly GuardedCall[] = [
  ...values(['performance'], ['timeOrigin'], VIRTUAL_TIME),
  ...values([], ['File', 'PerformanceMark', 'PerformanceObserver'], VIRTUAL_TIME),
  ...values(['Event', 'prototype'], ['timeStamp'], VIRTUAL_TIME),
  ...calls(['performance'], ['mark', 'measure', 'eventLoopUtilization', 'toJSON'], VIRTUAL_TIME),
  ...calls(
    ['Date', 'prototype'],
    ['getTimezoneOffset', 'toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'],
    VIRTUAL_TIME,
  ),
  ...calls(
    ['process'],
    ['cpuUsage', 'resourceUsage', 'memoryUsage', 'availableMemory', 'constrainedMemory', 'cwd'],
    AN_OPTION,
  ),
  ...values(['process'], ['env', 'pid', 'ppid', 'argv', 'title'], AN_OPTION),
  ...values([], ['navigator', 'localStorage', 'sessionStorage'], AN_OPTION),
  ...values(['crypto'], ['subtle'], 'digest() from barksim/protocols, because Web Crypto is asynchronous'),
  ...calls(['String', 'prototype'], ['localeCompare', 'toLocaleUpperCase', 'toLocaleLowerCase'], NO_LOCALE),
  ...calls(['Number', 'prototype'], ['toLocaleString'], NO_LOCALE),
  ...calls(['BigInt', 'prototype'], ['toLocaleString'], NO_LOCALE),
  ...calls(['Array', 'prototype'], ['toLocaleString'], NO_LOCALE),
  ...values([], ['Intl'], NO_LOCALE),
  ...values([], ['WeakRef', 'FinalizationRegistry', 'gc'], NO_GARBAGE),
  ...values([], ['SharedArrayBuffer', 'Atomics', 'MessageChannel', 'MessagePort'], ONE_THREAD),
  ...calls(['process'], ['getBuiltinModule', 'binding', 'dlopen'], A_MESSAGE),
  ...calls(
    ['Math'],
    ['acos', 'acosh', 'asin', 'asinh', 'atan', 'atan2', 'atanh', 'cbrt', 'cos', 'cosh', 'exp', 'expm1'],
    INTEGERS,
  ),
  ...calls(['Math'], ['hypot', 'log', 'log10', 'log1p', 'log2', 'pow', 'sin', 'sinh', 'tan', 'tanh'], INTEGERS),
];

/** Node.js modules whose functions are forbidden in strict mode (`--strict`). */
export const GUARDED_MODULES: readonly (readonly [name: string, instead: string])[] = [
  ['crypto', SEEDED],
  ['timers', VIRTUAL_TIMER],
  ['timers/promises', VIRTUAL_TIMER],
  ['fs', 'node.disk'],
  ['fs/promises', 'node.disk'],
  ['os', AN_OPTION],
  ['child_process', A_MESSAGE],
  ['worker_threads', ONE_THREAD],
  ['net', A_MESSAGE],
  ['dgram', A_MESSAGE],
  ['dns', A_MESSAGE],
  ['dns/promises', A_MESSAGE],
  ['http', A_MESSAGE],
  ['https', A_MESSAGE],
  ['http2', A_MESSAGE],
  ['tls', A_MESSAGE],
];

export function forbiddenCallError(call: string, instead: string): ContractError {
  const error = new ContractError(`${call} was called during a run. Instead, use ${instead}`);
  return Object.assign(error, { forbiddenCall: call });
}
