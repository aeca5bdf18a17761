// npm install @hocuspocus/provider@4.8.0 @hocuspocus/server@4.8.0 ws@8.23.3 yjs@13.6.33 && node reproduce.mjs
// One database write fails, and then the user closes and reopens the document.
import { setTimeout as sleep } from 'node:timers/promises';
import { HocuspocusProvider } from '@hocuspocus/provider';
import { Server } from '@hocuspocus/server';
import WebSocket from 'ws';
import * as Y from 'yjs';

let saved;
let attempts = 0;
const server = new Server({
  port: 0,
  address: '127.0.0.1',
  quiet: true,
  debounce: 200,
  async onLoadDocument({ document }) {
    if (saved) Y.applyUpdate(document, saved);
  },
  async onStoreDocument({ document }) {
    attempts += 1;
    if (attempts === 1) throw new Error('the database is unavailable');
    saved = Y.encodeStateAsUpdate(document);
  },
});
await server.listen();

async function open() {
  const provider = new HocuspocusProvider({ url: server.webSocketURL, name: 'notes', WebSocketPolyfill: WebSocket });
  await new Promise((resolve) => provider.on('synced', resolve));
  return provider;
}

const first = await open();
first.document.getText().insert(0, 'hello');
while (first.hasUnsyncedChanges) await sleep(10);
await sleep(2000);
first.destroy();
await sleep(1000);

const text = (await open()).document.getText().toString();
console.log(`"hello" was confirmed, and the document has "${text}"; onStoreDocument calls: ${attempts}`);
process.exit(text === 'hello' ? 0 : 1);
