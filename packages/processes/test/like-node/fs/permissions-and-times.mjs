import fs from 'node:fs';
import { show } from '../show.mjs';

process.chdir(fs.mkdtempSync('empty-'));
fs.writeFileSync('a', '', { mode: 0o600 });
fs.mkdirSync('b');
show(fs.statSync('a').mode.toString(8), fs.statSync('b').mode.toString(8));
fs.chmodSync('a', 0o755);
fs.utimesSync('a', 1, new Date(2_500));
const { mode, atimeMs, mtimeMs, mtime } = fs.statSync('a');
show(mode.toString(8), atimeMs, mtimeMs, mtime, fs.statSync('a', { bigint: true }).mtimeNs);
fs.accessSync('a', fs.constants.X_OK);
show(Object.values(fs.statfsSync('.')).every((value) => value > 0));
const before = fs.statSync('b').mtimeMs;
fs.writeFileSync('b/new', '');
show(fs.statSync('b/new').mtimeMs >= before, Math.abs(fs.statSync('b/new').mtimeMs - Date.now()) < 1_000);
