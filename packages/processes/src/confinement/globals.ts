/** Classifies the global variables. */
import { findCurrentGlobals } from '../guest/current-guest.ts';
import { findDenials, namesIn, refusalOf, type Classification } from './classification.ts';

export const GLOBALS: Classification = {
  passed: `
    AggregateError Array ArrayBuffer AsyncDisposableStack Atomics BigInt BigInt64Array BigUint64Array Boolean DataView
    DisposableStack Error EvalError Float16Array Float32Array Float64Array Function Int16Array Int32Array Int8Array Intl
    Iterator JSON Map Math Number Object Promise Proxy RangeError ReferenceError Reflect RegExp Set SharedArrayBuffer
    String SuppressedError Symbol SyntaxError Temporal TypeError URIError Uint16Array Uint32Array Uint8Array
    Uint8ClampedArray WeakMap WeakRef WeakSet WebAssembly decodeURI decodeURIComponent encodeURI encodeURIComponent
    escape eval isFinite isNaN parseFloat parseInt unescape

    AbortController AbortSignal Blob Buffer ByteLengthQueuingStrategy CompressionStream CountQueuingStrategy
    Crypto CryptoKey CustomEvent DOMException DecompressionStream Event EventTarget
    Navigator Performance PerformanceEntry PerformanceMeasure PerformanceObserverEntryList
    PerformanceResourceTiming QuotaExceededError ReadableByteStreamController ReadableStream ReadableStreamBYOBReader
    ReadableStreamBYOBRequest ReadableStreamDefaultController ReadableStreamDefaultReader Storage
    SubtleCrypto TextDecoder TextDecoderStream TextEncoder TextEncoderStream TransformStream
    TransformStreamDefaultController URL URLPattern URLSearchParams WritableStream WritableStreamDefaultController
    WritableStreamDefaultWriter atob btoa`,
  simulated: `
    Date File FinalizationRegistry MessageChannel PerformanceObserver clearImmediate clearInterval clearTimeout console
    crypto fetch global globalThis localStorage navigator performance process queueMicrotask setImmediate setInterval
    setTimeout structuredClone

    BroadcastChannel CloseEvent ErrorEvent EventSource FormData Headers MessageEvent MessagePort Request Response WebSocket`,
  refused: 'PerformanceMark sessionStorage',
};

const WAYS_OUT: Readonly<Record<string, string>> = {
  PerformanceMark: 'use `performance.mark`',
};

const REFUSED: ReadonlySet<string> = new Set(namesIn(GLOBALS.refused));

/** Hides the denied globals during a run. Returns a function that undoes this. */
export function denyGlobals(): () => void {
  const refusals = new Map<string, unknown>();
  for (const denial of findDenials(globalThis, GLOBALS)) {
    const { name } = denial;
    refusals.set(name, refusalOf(`the global ${name}`, { ...denial, wayOut: WAYS_OUT[name] ?? denial.wayOut }));
  }
  // As in Node.js without `--localstorage-file`.
  if ('localStorage' in globalThis) refusals.set('localStorage', undefined);
  const originals = [...refusals].map(([name, refusal]) => [name, hide(name, refusal)] as const);
  return () => {
    for (const [name, original] of originals) Object.defineProperty(globalThis, name, original);
  };
}

/** Returns the original property. The checks of a scenario still get the globals that the scenario or a test has added. */
function hide(name: string, refusal: unknown): PropertyDescriptor {
  const original = Object.getOwnPropertyDescriptor(globalThis, name)!;
  const get = (): unknown => {
    const globals = findCurrentGlobals();
    if (globals !== undefined) return Object.hasOwn(globals, name) ? Reflect.get(globals, name) : refusal;
    return REFUSED.has(name) ? refusal : (original.get?.call(globalThis) ?? original.value);
  };
  const set = (value: unknown): void => {
    const globals = findCurrentGlobals();
    if (globals !== undefined) Reflect.defineProperty(globals, name, { value, writable: true, configurable: true });
    else if ('value' in original) original.value = value;
  };
  Reflect.defineProperty(globalThis, name, { get, set });
  return original;
}
