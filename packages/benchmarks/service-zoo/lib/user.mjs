// Shared code for the programs that simulate users.
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { attempt } from 'barksim/inside';
import { call, retry } from './call.mjs';

/** Returns an id that is unique across processes and restarts. */
export const newId = () => String(randomInt(2 ** 40));

/** Waits for a random time, as a person does between two actions. */
export const think = (mostMillis = 2000) => sleep(Math.random() * mostMillis);

/** Sends a workload step's request without retrying. If it fails, the step's outcome is unknown. */
export const request = (method, url, body) => attempt(() => call(method, url, { body, timeoutMillis: 3000 }));

/** Retries a request until the service handles it. */
export function ask(method, url, options) {
  return retry(() => call(method, url, { timeoutMillis: 3000, ...options }), Infinity);
}
