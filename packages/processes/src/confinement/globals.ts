/** Lists which global variables a simulated process can use as they are, and which are simulated or refused. */
import type { Classification } from './classification.ts';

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

    BroadcastChannel CloseEvent ErrorEvent EventSource FormData Headers MessageEvent MessagePort Request Response
    WebSocket`,
  refused: 'PerformanceMark sessionStorage',
};
