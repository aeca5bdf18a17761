// Starts the service in the working directory, and lets its `visit.mjs` use it as a browser would.
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

const origin = `http://localhost:${process.env.PORT}`;

async function send(path, { headers, ...options } = {}) {
  const method = options.body === undefined ? 'GET' : 'POST';
  const response = await fetch(origin + path, {
    method,
    headers: { origin, ...headers },
    redirect: 'manual',
    ...options,
  });
  if (response.status >= 400) throw new Error(`${path} has status ${response.status}`);
  return response.text();
}

spawn('npm', ['start'], { stdio: 'inherit' }).on('exit', () => process.exit(1));
while (!(await fetch(origin, { method: 'OPTIONS' }).catch(() => false))) await sleep(200);
await (await import(`${process.cwd()}/visit.mjs`)).default(send);
process.exit();
