// Parts of the programs that stand for users.
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { attempt } from 'barksim/inside';
import { call, retry } from './call.mjs';

/** Returns an id that no other process, and no other life of this one, has used. */
export const newId = () => String(randomInt(2 ** 40));

/** Waits for a random time, as a person does between two actions. */
export const think = (mostMillis = 2000) => sleep(Math.random() * mostMillis);

/** Sends a request once, for a step of a workload. If it fails, the outcome of the step is unknown. */
export const request = (method, url, body) => attempt(() => call(method, url, { body, timeoutMillis: 3000 }));

/** Repeats a request until the service has handled it. */
export function ask(method, url, options) {
  return retry(() => call(method, url, { timeoutMillis: 3000, ...options }), Infinity);
}
