// A Hocuspocus server that stores each document in a file.
import fs from 'node:fs';
import { Server } from '@hocuspocus/server';
import * as Y from 'yjs';

// Shorten Hocuspocus's error output to keep the story readable.
console.error = (text) => text.includes('memory') && console.log(`Hocuspocus logs "${text.split('. ')[1]}"`);

await new Server({
  port: 80,
  quiet: true,
  async onLoadDocument({ document, documentName }) {
    if (fs.existsSync(documentName)) Y.applyUpdate(document, fs.readFileSync(documentName));
  },
  async onStoreDocument({ document, documentName }) {
    console.log('tries to save the document');
    fs.writeFileSync('next', Y.encodeStateAsUpdate(document));
    fs.renameSync('next', documentName);
  },
  async afterUnloadDocument() {
    console.log('removes the document from memory');
  },
}).listen();
