/** A simulated process of `barksim init`. Requests each route of a service once, and reports the statuses as coverage. */
import { sometimes } from 'barksim/inside';

const [service, ...routes] = process.argv.slice(2);

async function statusOf(method, path) {
  const body = method === 'GET' ? undefined : JSON.stringify({ id: 'id1' });
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(service + path, { method, headers, body, signal: AbortSignal.timeout(5_000) });
  await response.arrayBuffer();
  return response.status;
}

for (const route of routes) {
  const [method, path] = route.replaceAll(/:\w+/g, '1').split(' ');
  sometimes(`route ${await statusOf(method, path).catch(() => 0)} ${route}`);
}
