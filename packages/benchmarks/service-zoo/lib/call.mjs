// A client for JSON over HTTP.
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

/** The statuses from 400 on with which the services answer a request that they have handled. */
const REFUSALS = [402, 404, 409, 410];

/** Returns the status and the body of the response. Throws if it is late or incomplete, or reports an error. */
export async function call(method, url, { body, timeoutMillis = 1000, ...options } = {}) {
  const response = await new Promise((resolve, reject) => {
    http
      .request(url, { method, signal: AbortSignal.timeout(timeoutMillis), ...options }, resolve)
      .on('error', reject)
      .end(JSON.stringify(body));
  });
  const [status, json] = [response.statusCode, await text(response)];
  if (status >= 400 && !REFUSALS.includes(status)) throw new Error(`${method} ${url}: status ${status}`);
  return { status, body: json === '' ? undefined : JSON.parse(json) };
}

/** Repeats an action until it succeeds, with exponential backoff and jitter. Throws the error of the last attempt. */
export async function retry(action, attempts = 5) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await action();
    } catch (error) {
      if (attempt === attempts) throw error;
      await sleep(Math.min(100 * 2 ** attempt, 2000) * (0.5 + Math.random() / 2));
    }
  }
}
