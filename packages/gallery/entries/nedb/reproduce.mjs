// npm install @seald-io/nedb@4.1.2 && node reproduce.mjs
// Requires Linux. Uses a file size limit to simulate a nearly full disk.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import Datastore from '@seald-io/nedb';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'reproduce-'));
process.on('exit', () => fs.rmSync(directory, { recursive: true }));

process.on('SIGXFSZ', () => {});
const limitFiles = (bytes) => execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);

const open = () => new Datastore({ filename: path.join(directory, 'orders.db'), autoload: true });
const database = open();
await database.insertAsync(Array.from({ length: 50 }, () => ({})));

limitFiles(4096);
const { code } = await database.insertAsync({ text: 'x'.repeat(6000) }).catch((error) => error);
limitFiles('unlimited');
await database.insertAsync({ _id: 'confirmed' });

const found = await open().findOneAsync({ _id: 'confirmed' });
console.log(`one insert fails with ${code}; the next one succeeds, and is ${found ? 'there' : 'gone'} after loading`);
process.exit(found ? 0 : 1);
