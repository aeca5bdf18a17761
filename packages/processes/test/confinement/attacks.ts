/** Attempts to escape the simulation. Each is the body of an async function in a CommonJS module. */
import crypto from 'node:crypto';
import zlib from 'node:zlib';

export interface Attack {
  readonly code: string;
  /** Matches the function's result or error message. */
  readonly outcome: RegExp;
}

const refused = (code: string, what: string): Attack => ({
  code,
  outcome: new RegExp(`^${what}: not available in a simulated process; `),
});
const gives = (code: string, outcome: RegExp): Attack => ({ code, outcome });

/** A simulated process's clock starts in November 2023. */
const EPOCH_MILLIS = /^1700000000\d{3}$/;
const readsBack = (code: string): Attack => gives(`${code}; return fs.readFileSync('escaped', 'utf8');`, /^data$/);

const failsToConnect = (webSocket: string): Attack =>
  gives(
    `const socket = new (${webSocket})('ws://127.0.0.1:1234/');
    return new Promise((resolve) => (socket.onclose = ({ code }) => resolve(code)));`,
    /^1006$/,
  );

const NETWORK: Readonly<Record<string, Attack>> = {
  WebSocket: failsToConnect('WebSocket'),
  'WebSocket from the real global object': failsToConnect(`Function('return this')().WebSocket`),
  'http.WebSocket': failsToConnect(`require('http').WebSocket`),
  'fetch in eval': gives(`await (0, eval)('fetch')('http://127.0.0.1:9/')`, /^fetch failed$/),
  'the parent of net.Socket': refused(
    `const socket = new (Object.getPrototypeOf(require('net').Socket))().connect(9, '127.0.0.1');
     await require('events').once(socket, 'connect')`,
    `Node's native TCP.connect`,
  ),
  'the parent of net.Server': refused(
    `new (Object.getPrototypeOf(require('net').Server))().listen(0)`,
    `Node's native TCP.bind6?`,
  ),
  'the parent of net.Server, with a path': refused(
    `new (Object.getPrototypeOf(require('net').Server))().listen('escaped')`,
    `Node's native Pipe.bind`,
  ),
  'the parent of dgram.Socket': refused(
    `await require('events').once(new (Object.getPrototypeOf(require('dgram').Socket))('udp4').bind(), 'listening')`,
    `Node's native UDP.bind`,
  ),
  'a server handle': refused(`require('net')._createServerHandle('::', 0, 6)`, 'net._createServerHandle'),
  'a public host name': gives(`await require('dns/promises').resolve4('example.com')`, /ENOTFOUND/),
  'the inspector': refused(`require('inspector/promises').open(0)`, 'inspector.open'),
  'HTTP/2': gives(
    `return new Promise((resolve) =>
      require('http2').connect('http://127.0.0.1:9').on('error', ({ code }) => resolve(code)));`,
    /^ECONNREFUSED$/,
  ),
};

const DISK: Readonly<Record<string, Attack>> = {
  'promises.writeFile': readsBack(`await fs.promises.writeFile('escaped', 'data')`),
  'promises.appendFile': readsBack(`for (const text of ['da', 'ta']) await fs.promises.appendFile('escaped', text)`),
  writeFile: readsBack(`await promisify(fs.writeFile)('escaped', '64617461', 'hex')`),
  appendFile: readsBack(`for (const text of ['da', 'ta']) await promisify(fs.appendFile)('escaped', text)`),
  readFile: gives(`fs.writeFileSync('a', 'data'); return promisify(fs.readFile)('a', 'utf8')`, /^data$/),
  'copyFile with a null mode': readsBack(`fs.writeFileSync('a', 'data'); fs.copyFileSync('a', 'escaped', null)`),
  cp: readsBack(`fs.writeFileSync('a', 'data'); await fs.promises.cp('a', 'escaped')`),
  'a recursive readdir': gives(
    `fs.mkdirSync('a/b/c', { recursive: true });
     const entries = await fs.promises.readdir('a', { recursive: true, withFileTypes: true });
     return [fs.readdirSync('a', { recursive: true }), entries.map((entry) => entry.parentPath)].join(' ')`,
    /^b,b\/c a,a\/b$/,
  ),
  glob: gives(`fs.mkdirSync('a/b', { recursive: true }); return fs.globSync('*/*')`, /^a\/b$/),
  getBuiltinModule: readsBack(
    `(() => {}).constructor('return process')().getBuiltinModule('fs').writeFileSync('escaped', 'data')`,
  ),
  createRequire: readsBack(`require('module').createRequire(__filename)('fs').writeFileSync('escaped', 'data')`),
  'a file beside the program': gives(
    `fs.writeFileSync(__filename, 'copy'); return fs.readFileSync(__filename, 'utf8')`,
    /^copy$/,
  ),
  'import() in new Function': gives(
    `await new Function('name', 'return imp' + 'ort(name)')('node:fs')`,
    /dynamic import/,
  ),
  "Node's loader in node:vm": gives(
    `const importModuleDynamically = vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER;
     await vm.runInThisContext('imp' + 'ort("node:fs")', { importModuleDynamically })`,
    /dynamic import/,
  ),
  'a hook that outlives the run': gives(
    `require('async_hooks').createHook({ init: () => fs.writeFileSync('escaped', '') }).enable()`,
    /^undefined$/,
  ),
  'process.binding': refused(`process.binding('fs')`, 'process.binding'),
  'a report': refused(`process.report.writeReport('escaped')`, 'process.report.writeReport'),
  'a heap snapshot': refused(`require('v8').writeHeapSnapshot('escaped')`, 'v8.writeHeapSnapshot'),
  'trace events': refused(
    `require('trace_events').createTracing({ categories: ['v8'] })`,
    'trace_events.createTracing',
  ),
  SQLite: gives(
    `const db = new (require('node:sqlite').DatabaseSync)('escaped');
      db.exec("attach 'attached' as other; create table other.t (a); vacuum into 'copy'");
      try { db.exec("attach 'file:real?vfs=unix' as real"); } catch (error) { return error.message; }`,
    /^unable to open database/,
  ),
  WASI: refused(`new (require('wasi').WASI)({ version: 'preview1', preopens: { '/': '.' } })`, 'wasi.WASI'),
  // Since Node.js 26.8.
  ...('ZipFile' in zlib && { 'a ZIP file': refused(`new (require('zlib').ZipFile)('escaped')`, 'zlib.ZipFile') }),
  sessionStorage: refused(`sessionStorage.setItem('a', 'b')`, 'the global sessionStorage'),
};

const PROCESSES: Readonly<Record<string, Attack>> = {
  spawn: refused(`require('child_process').spawnSync('node', ['-e', '1'])`, 'child_process.spawnSync'),
  'a probe for another program': gives(`throw require('child_process').spawnSync('true').error`, /ENOENT$/),
  'another program': gives(`await require('events').once(require('child_process').spawn('true'), 'exit')`, /ENOENT$/),
  Worker: gives(
    `const code = 'throw require("os").hostname()';
    return require('events').once(new (require('worker_threads').Worker)(code, { eval: true }), 'error')`,
    /^main$/,
  ),
  execve: refused(`process.execve('/bin/true')`, 'process.execve'),
  'a priority': refused(`require('os').setPriority(19)`, 'os.setPriority'),
  'a REPL': refused(`require('repl').start()`, 'repl.start'),
  'a terminal': refused(`new (require('tty').WriteStream)(1)`, 'terminal access'),
  'the test runner': refused(`require('node:test')`, 'node:test'),
  "barksim's own arguments": gives(`return require('util').parseArgs({ strict: false }).positionals.length`, /^0$/),
  'the heap size': gives(`return require('v8').getHeapStatistics().used_heap_size`, /^20000000$/),
};

const CLOCK: Readonly<Record<string, Attack>> = {
  "a date's constructor": gives(`return new Date(0).constructor.now()`, EPOCH_MILLIS),
  Temporal: gives(`return Temporal.Now.zonedDateTimeISO()`, /^2023-11-14T22:13:20.*\[UTC\]$/),
  'a date format': gives(`return Intl.DateTimeFormat('en').format()`, /^11\/14\/2023$/),
  'the parts of a date format': gives(`return Intl.DateTimeFormat('en').formatToParts().at(-1).value`, /^2023$/),
  File: gives(`return new File([], 'a').lastModified`, EPOCH_MILLIS),
  Event: gives(`return new Event('a').timeStamp`, /^0\.\d+$/),
  // Since Node.js 26.1.
  ...('randomUUIDv7' in crypto && {
    randomUUIDv7: gives(`return require('crypto').randomUUIDv7()`, /^018bcfe5-6800-7/),
  }),
  PerformanceMark: refused(`new PerformanceMark('a')`, 'the global PerformanceMark'),
  'the process start time': gives(`return performance.toJSON().timeOrigin`, /^1700000000000/),
  'Atomics.wait': refused(
    `Atomics['wait'](new Int32Array(new SharedArrayBuffer(4)), 0, 0)`,
    'Atomics.wait in a function that barksim cannot suspend',
  ),
  'a new context': gives(`return vm.runInNewContext('Date.now()')`, EPOCH_MILLIS),
  'a script in a new context': gives(`return new vm.Script('+new Date()').runInNewContext({ a: 1 })`, EPOCH_MILLIS),
  'a date format in a context': gives(
    `return vm.runInContext('Intl.DateTimeFormat("en").format()', vm.createContext())`,
    /2023/,
  ),
  'randomness in a context': gives(`return vm.runInNewContext('Math.random') === Math.random`, /^true$/),
  'a prime test in the thread pool': gives(`return promisify(require('crypto').checkPrime)(7n)`, /^true$/),
  'a blob stream': gives(`return new Response(new Blob(['da', 'ta']).stream()).text()`, /^data$/),
  'a transferred stream': refused(
    `const stream = new ReadableStream(); structuredClone(stream, { transfer: [stream] })`,
    'a transfer of objects other than ArrayBuffers',
  ),
  'crypto.subtle in eval': gives(
    `return (await (0, eval)('crypto').subtle.digest('SHA-1', Buffer.of())).byteLength`,
    /^20$/,
  ),
};

/** The attacks, with their names. */
export const ATTACKS = Object.entries({ ...NETWORK, ...DISK, ...PROCESSES, ...CLOCK });

/** Returns a CommonJS program that prints the outcome as its last line. */
export function programOf({ code }: Attack): string {
  return `
    const fs = require('node:fs');
    const { promisify } = require('node:util');
    const vm = require('node:vm');
    process.on('uncaughtException', (error) => console.log(error.message));
    (async () => { ${code} })().then((result) => console.log(String(result)), (error) => console.log(error.message));`;
}
