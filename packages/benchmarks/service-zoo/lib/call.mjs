// A client for JSON over HTTP.
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

/** The 4xx statuses that the services use for deliberate rejections, as opposed to errors. */
const REFUSALS = [402, 404, 409, 410];

/** Sends a request and returns the status and body. Throws on a timeout, a truncated response or an error status. */
export async function call(method, url, { body, timeoutMillis = 1000, ...options } = {}) {
  const response = await new Promise((resolve, reject) => {
    http
      .request(url, { method, signal: AbortSignal.timeout(timeoutMillis), ...options }, resolve)
      .on('error', reject)
      .end(JSON.stringify(body));
  });
  const status = response.statusCode;
  const json = await text(response);
  if (status >= 400 && !REFUSALS.includes(status)) throw new Error(`${method} ${url}: status ${status}`);
  return { status, body: json === '' ? undefined : JSON.parse(json) };
}

/** Retries an action with exponential backoff and jitter. Throws the last error if every attempt fails. */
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
