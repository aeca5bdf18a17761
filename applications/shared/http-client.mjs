/** The default client. It sends the requests in `REQUESTS`, and reports the last response's status and body. */
import { keepAsking } from './keep-asking.mjs';

async function send({ method = 'GET', path = '/', body, headers }, signal) {
  const response = await fetch(`http://app:${process.env.PORT}${path}`, {
    method,
    headers: { ...(body && { 'content-type': 'application/json' }), ...headers },
    body: typeof body === 'object' ? JSON.stringify(body) : body,
    signal,
  });
  return `${response.status} ${await response.text()}`;
}

await keepAsking(async (signal) => {
  let answer;
  for (const request of JSON.parse(process.env.REQUESTS)) answer = await send(request, signal);
  return answer;
});
