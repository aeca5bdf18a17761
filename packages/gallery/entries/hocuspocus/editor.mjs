// Types a word, waits for the server to acknowledge it, then closes and reopens the document.
import { setTimeout as sleep } from 'node:timers/promises';
import { HocuspocusProvider } from '@hocuspocus/provider';
import { always } from 'barksim/inside';
import WebSocket from 'ws';

async function open() {
  const provider = new HocuspocusProvider({ url: 'ws://server', name: 'notes', WebSocketPolyfill: WebSocket });
  await new Promise((resolve) => provider.on('synced', resolve));
  return provider;
}

const first = await open();
first.document.getText().insert(0, 'hello');
while (first.hasUnsyncedChanges) await sleep(10);
console.log('types "hello", and the server acknowledges it');
await sleep(7000);
console.log('closes the document');
first.destroy();

await sleep(1000);
const text = (await open()).document.getText().toString();
console.log(`reopens the document and reads "${text}"`);
always(text === 'hello', 'confirmed edits are kept', 'the document is empty');
