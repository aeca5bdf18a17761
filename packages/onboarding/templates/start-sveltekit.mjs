// Serves your SvelteKit build with Node.js, whichever adapter you deploy with.
import fs from 'node:fs';
import http from 'node:http';
import { getRequest, setResponse } from '@sveltejs/kit/node';

const output = `${process.cwd()}/.svelte-kit/output`;
const { Server } = await import(`${output}/server/index.js`);
const { manifest } = await import(`${output}/server/manifest-full.js`);
const app = new Server(manifest);
await app.init({ env: process.env, read: (file) => new Blob([fs.readFileSync(`${output}/server/${file}`)]).stream() });

async function respond(incoming, outgoing) {
  const request = await getRequest({ base: `http://${incoming.headers.host}`, request: incoming });
  await setResponse(outgoing, await app.respond(request, { getClientAddress: () => incoming.socket.remoteAddress }));
}

const server = http.createServer((incoming, outgoing) => void respond(incoming, outgoing));
server.listen(Number(process.env.PORT || 3000));
process.on('SIGTERM', () => server.close(() => process.exit()));
