/** Sends requests on a schedule: `1.5 PUT node1 a` runs at 1.5 s. Fails if a key it wrote or read disappears. */
const stored = new Set();

async function send(method, member, key) {
  const mustExist = stored.has(key);
  const init = { method, body: method === 'PUT' ? 'value' : null, signal: AbortSignal.timeout(400) };
  const response = await fetch(`http://${member}:8000/keys/${key}`, init).catch(() => undefined);
  if (response?.ok) stored.add(key);
  if (response?.status === 404 && mustExist) throw new Error(`${member} has lost the key ${key}`);
}

for (const argument of process.argv.slice(2)) {
  const [seconds, ...request] = argument.split(' ');
  setTimeout(() => void send(...request), seconds * 1000);
}
