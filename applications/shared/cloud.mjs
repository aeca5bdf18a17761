/** A stub for the S3, Stripe, OpenAI and Sentry APIs. */
import fs from 'node:fs';
import { createServer } from 'node:https';

const read = (name) => fs.readFileSync(new URL(name, import.meta.url));
const CHAT = `data: ${JSON.stringify({ choices: [{ delta: { content: 'fine' } }] })}\n\ndata: [DONE]\n\n`;

function answer({ method, url }, response) {
  if (url.includes('/chat/')) response.writeHead(200, { 'content-type': 'text/event-stream' }).end(CHAT);
  else response.writeHead(200, { 'content-type': 'application/json' }).end(method === 'PUT' ? '' : '{"id":"fine"}');
}

createServer({ key: read('key.pem'), cert: read('cert.pem') }, (request, response) => {
  request.resume().on('end', () => answer(request, response));
}).listen(443);
