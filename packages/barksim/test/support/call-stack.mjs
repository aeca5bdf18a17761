/** Launches the first configuration of `.vscode/launch.json` like an editor, and prints the call stack. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';

const { configurations } = JSON.parse(fs.readFileSync('.vscode/launch.json', 'utf8'));
const adapter = spawn(process.execPath, ['node_modules/.bin/barksim', 'debug', '--dap'], {
  stdio: ['pipe', 'pipe', 'inherit'],
});

/** @param {string} command @param {object} args */
function send(command, args = {}) {
  const text = JSON.stringify({ seq: 1, type: 'request', command, arguments: args });
  adapter.stdin.write(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
}

let received = '';
send('initialize');
send('launch', configurations[0]);
for await (const bytes of adapter.stdout.setEncoding('utf8')) {
  received += bytes;
  for (const [text] of received.matchAll(/\{.*?\}(?=Content-Length|$)/gs)) {
    const { event, command, body } = JSON.parse(text);
    if (event === 'initialized') send('configurationDone');
    if (event === 'stopped') send('stackTrace', { threadId: body.threadId });
    if (command === 'stackTrace') {
      for (const { name } of body.stackFrames) process.stdout.write(`${name}\n`);
      send('disconnect');
    }
  }
  received = '';
}
