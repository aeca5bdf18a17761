import { exec, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { attempt, show } from '../show.mjs';

const node = process.execPath;
const explain = ({ code, signal, killed, stdout, stderr }) => show(code, signal, killed, stdout, stderr);
const run = (args, options) => promisify(execFile)(node, args, options).then(show, explain);

const cat = spawn(node, ['-e', 'process.stdin.pipe(process.stdout)']);
cat.stdin.end('through a pipe');
show(await text(cat.stdout));

process.env.INHERITED = 'from the parent';
await run(['-p', 'process.env.INHERITED']);
await run(['-p', '"too long"'], { maxBuffer: 3 });
await run(['-p', 'process.argv.slice(1).join()', 'a', 2]);
await run(['-e', 'require("fs").writeSync(2, "bad"); process.exitCode = 258']);
await run(['--input-type=module', '-e', 'console.log(await import.meta.url.length > 0)']);
await run(['-e', 'setInterval(() => {}, 1000)'], { timeout: 50 });
await run(['-e', 'setInterval(() => {}, 1000)'], { signal: AbortSignal.abort() });
await run(['-e', 'process.on("exit", () => process.exit(4))']);
show(await promisify(exec)(`A='x y' "$NODE" -p "process.env.A + process.argv[1]" \\!`, { env: { NODE: node } }));

const log = fs.openSync('child.log', 'w');
const logger = spawn(node, ['-p', '"to a file"'], { stdio: ['ignore', log, log] });
fs.closeSync(log);
await once(logger, 'exit');
show(fs.readFileSync('child.log', 'utf8'));

attempt(() => spawn(''));
attempt(() => spawn(node, [], { stdio: 'all' }));
