/** Increments the counter in a loop, using a random server each time. */
import { setTimeout as sleep } from 'node:timers/promises';
import { history } from 'barksim/inside';

const servers = process.env['SERVERS']!.split(',');

for (;;) {
  await sleep(Math.random() * 400);
  const server = servers[Math.floor(Math.random() * servers.length)]!;
  const operation = history.invoke({ f: 'increment' });
  try {
    const response = await fetch(`http://${server}/increment`, { method: 'POST', signal: AbortSignal.timeout(1000) });
    if (!response.ok) throw new Error(await response.text());
    history.ok(operation, await response.json());
  } catch (error) {
    // The increment may or may not have taken effect.
    history.unknown(operation, String(error));
  }
}
