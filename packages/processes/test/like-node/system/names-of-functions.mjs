// The functions that the simulation replaces have the names and lengths of the real ones.
import { show } from '../show.mjs';

const names = `
  Date Date.now Date.parse Date.UTC Date.prototype.getHours Date.prototype.setHours Date.prototype.toString
  Date.prototype.toLocaleString Number.prototype.toLocaleString String.prototype.localeCompare Intl.DateTimeFormat
  Intl.NumberFormat Intl.Collator Math.random setTimeout setInterval setImmediate clearTimeout clearInterval
  clearImmediate queueMicrotask structuredClone AbortSignal.timeout Atomics.wait Atomics.notify Buffer.allocUnsafe
  MessageChannel MessagePort BroadcastChannel File FinalizationRegistry WebAssembly.compile WebAssembly.instantiate
  Object.defineProperty Error.captureStackTrace fetch Request Response Headers performance.now
  crypto.randomUUID crypto.getRandomValues`;

for (const path of names.trim().split(/\s+/)) {
  const { name, length } = path.split('.').reduce((owner, key) => owner[key], globalThis);
  show(path, name, length);
}

show('own', ['now', 'parse', 'UTC'].filter((name) => Object.hasOwn(Date, name)).join());
