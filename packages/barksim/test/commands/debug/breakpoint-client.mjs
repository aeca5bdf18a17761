// @ts-check
/**
 * A minimal debugger for tests. It starts a program that waits for a debugger, sets a breakpoint in a source file and
 * resumes the program. It then prints every stop and the program's outcome as JSON.
 *
 * usage: node --experimental-websocket breakpoint-client.mjs <end of the file's path> <line> <arguments of Node.js>...
 */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { SourceMap } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

const [wantedFile, wantedLine, ...command] = process.argv.slice(2);
// Node.js writes to a file with `fs.writeSync`, which a simulated process replaces. A pipe would hide that.
const LOG = 'stderr.txt';
const child = spawn(process.execPath, command, { stdio: ['ignore', 'ignore', fs.openSync(LOG, 'w')] });
process.on('exit', () => child.kill('SIGKILL'));
const ended = new Promise((resolve) => child.on('exit', resolve));

/** @param {RegExp} pattern */
async function awaitOutput(pattern) {
  for (; ; await sleep(20)) {
    const match = pattern.exec(fs.readFileSync(LOG, 'utf8'));
    if (match !== null) return match;
  }
}

const [, address] = await awaitOutput(/Waiting for a debugger at (ws:\S+)\. /);
const socket = new WebSocket(/** @type {string} */ (address));
await new Promise((resolve) => socket.addEventListener('open', resolve));
/** @type {Map<number, (result: any) => void>} */
const replies = new Map();
/** @type {Map<string, { url: string, sourceMapURL: string }>} */
const scripts = new Map();
/** @type {object[]} */
const stops = [];

/** @param {string} method @param {object} params @returns {Promise<any>} */
function send(method, params = {}) {
  const id = replies.size + 1;
  socket.send(JSON.stringify({ id, method, params }));
  return new Promise((resolve) => replies.set(id, resolve));
}

/** Sets the breakpoint in every copy of the file, as debuggers do. */
async function setBreakpoint() {
  for (const { url, sourceMapURL } of scripts.values()) {
    if (!url.endsWith(String(wantedFile))) continue;
    const map = readMap(sourceMapURL);
    for (let lineNumber = 0; lineNumber < 1_000; lineNumber += 1) {
      const entry = map.findEntry(lineNumber, 10_000);
      if (!('originalLine' in entry) || entry.originalLine !== Number(wantedLine) - 1) continue;
      await send('Debugger.setBreakpointByUrl', { url, lineNumber });
      return;
    }
  }
}

/** @param {string} url */
function readMap(url) {
  return new SourceMap(JSON.parse(Buffer.from(String(url.split(',')[1]), 'base64').toString()));
}

/** @param {any} pause */
async function describe({ callFrames: [{ location, scopeChain }] }) {
  const { url, sourceMapURL } = /** @type {any} */ (scripts.get(location.scriptId));
  const entry = /** @type {any} */ (readMap(sourceMapURL).findEntry(location.lineNumber, location.columnNumber));
  /** @type {string[]} */
  const variables = [];
  for (const { type, object } of scopeChain) {
    if (type !== 'local' && type !== 'block') continue;
    const { result } = await send('Runtime.getProperties', { objectId: object.objectId, ownProperties: true });
    variables.push(...result.map((/** @type {any} */ { name }) => name));
  }
  return { url, line: entry.originalLine + 1, variables };
}

/** @param {any} pause */
async function onPause(pause) {
  stops.push(await describe(pause));
  // Act like a user who stays paused for longer than the program's timeouts.
  await sleep(300);
  void send('Debugger.resume');
}

socket.addEventListener('message', ({ data }) => {
  const { id, result, method, params } = JSON.parse(String(data));
  if (id !== undefined) replies.get(id)?.(result);
  if (method === 'Debugger.scriptParsed') scripts.set(params.scriptId, params);
  if (method === 'Debugger.paused') void onPause(params);
});
await send('Debugger.enable');
await setBreakpoint();
void send('Runtime.runIfWaitingForDebugger');
const { input: output } = await awaitOutput(/The run ended.*\n/);
socket.close();
const status = await ended;
console.log(JSON.stringify({ stops, output, status }));
