/** Tests how a process's calls are recorded, and how the terminal and editors display them. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import zlib from 'node:zlib';
import { defineScenario } from '@barksim/authoring';
import {
  DebugCursor,
  formatTraceLines,
  PLAIN,
  exportFailure,
  RunNodes,
  withStory,
  type RunActivity,
} from '@barksim/debugger';
import { nodeProcess } from '@barksim/services';
import {
  callFromEventLoop,
  failureOf,
  runSeed,
  SECOND,
  Timeline,
  type Failure,
  type Fault,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
/* oxlint-disable no-restricted-imports -- test support has no entry */
import { answerTo } from '../../../debugger/test/support/debug-script.ts';
import { Editor } from '../../../debugger/test/support/editor.ts';
import { EmulatedTerminal } from '../../../debugger/test/support/emulated-terminal.ts';
/* oxlint-enable no-restricted-imports */

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-activity-'));
afterAll(() => fs.rmSync(directory, { recursive: true }));

interface Options {
  readonly faults?: readonly Fault[];
  /** Additional files that the programs import, keyed by name. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Runs each program on its own node. */
function scenarioOf(programs: Readonly<Record<string, string>>, { faults = [], files = {} }: Options = {}): Scenario {
  const folder = fs.mkdtempSync(path.join(directory, 'programs-'));
  const write = (name: string, text: string): string => {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
    return file;
  };
  for (const [name, text] of Object.entries(files)) write(name, text);
  const nodes = Object.entries(programs).map(([name, text]) => [name, nodeProcess(write(`${name}.ts`, text))]);
  const scenario = defineScenario({ name: 'calls', nodes: Object.fromEntries(nodes), faults: [] });
  return { ...scenario, draw: (...args) => ({ ...scenario.draw(...args), faults }) };
}

type Arguments = Parameters<typeof scenarioOf>;

/** Records a run's activity. The timeline throws if recording changes any event. */
const record = (...args: Arguments): Promise<RunActivity> =>
  callFromEventLoop(() => new DebugCursor(new Timeline(scenarioOf(...args), '1')).model.activity);

/** Describes each call on one line, including the trailing comment from its source line. */
const listCalls = ({ calls }: RunActivity): string[] =>
  calls.map(({ title, end, place }) => {
    const line = place && fs.readFileSync(place.file, 'utf8').split('\n')[place.line - 1]!;
    return `${title} -> ${end?.outcome} @${line === undefined ? 'unknown' : /\/\/ (.*)/.exec(line)?.[1]}`;
  });

const SHOP = `
  import { writeFile } from 'node:fs/promises';
  import { createServer } from 'node:http';
  import { json } from 'node:stream/consumers';
  import { gzipSync } from 'node:zlib';
  createServer(async (request, response) => {
    const order = await json(request);
    await writeFile('orders.json', JSON.stringify(order)); // save
    console.log('saved', order.item);
    const body = gzipSync('{"id":7,"remark":"delivery within the next three days"}');
    response.writeHead(201, { 'content-encoding': 'gzip' }).end(body);
  }).listen(80);`;
const CUSTOMER = `
  const options = { method: 'POST', headers: { authorization: 'Bearer s3cr3t-value' } };
  const order = (item) => fetch('http://shop/orders', { ...options, body: JSON.stringify({ item }) }); // order
  for (const item of ['book', 'pen']) await order(item).then((response) => response.text()).catch(() => {});`;
const PROGRAMS = { shop: SHOP, customer: CUSTOMER };

describe('a request', () => {
  let activity: RunActivity;
  beforeAll(async () => {
    const crash: Fault = { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND };
    activity = await record(PROGRAMS, { faults: [crash] });
  });

  it('has a source line, and so do the file writes in its handler', () => {
    expect(listCalls(activity)).toEqual([
      'POST /orders -> 201 Created @order',
      'write orders.json -> 15 bytes @save',
      'POST /orders -> 201 Created @order',
      'truncate orders.json -> done @save',
      'write orders.json -> 14 bytes @save',
    ]);
    expect(activity.calls.map(({ parent }) => parent)).toEqual([undefined, 'c1', undefined, 'c3', 'c3']);
  });

  it('has decoded bodies and masked credentials', () => {
    const [{ request, end }] = activity.calls as [RunActivity['calls'][number]];
    expect(request).toEqual({ head: expect.stringContaining('Bearer ************'), body: '{"item":"book"}' });
    expect(end?.reply?.body).toContain('{"id":7,');
    expect(JSON.stringify(activity)).not.toContain('s3cr3t');
  });

  it('is recorded along with the output, and the files before and after a power loss', () => {
    expect(activity.output[0]).toMatchObject({ node: 'shop', text: 'saved book', place: { line: 9 } });
    const files = [{ path: '/app/orders.json', before: '{"item":"pen"}', after: null }];
    expect(activity.crashes).toMatchObject([{ node: 'shop', loss: 'power', atMicros: SECOND, files }]);
  });
});

it.each([
  ['lose-reply', /^ECONNRESET$/, true],
  ['cut-reply', /^201 Created, cut off after \d+ bytes: /, true],
  ['answer', /^503 Service Unavailable$/, false],
])("the %s fault is shown from the caller's point of view", SLOW, async (action, outcome, arrives) => {
  const fault = { kind: 'call-fault', nodes: [1], action, code: 503, at: 0, until: SECOND } as Fault;
  const [call] = (await record(PROGRAMS, { faults: [fault] })).calls;
  expect(call).toMatchObject({ fault: expect.stringContaining('POST shop/orders'), end: { isFailed: true } });
  expect(call!.end!.outcome).toMatch(outcome);
  expect(call!.arrival !== undefined).toBe(arrives);
});

it('a request can be refused, abandoned or still pending', SLOW, async () => {
  const server = `
    import http from 'node:http';
    import http2 from 'node:http2';
    http.createServer((request, response) => request.url === '/events' && response.write('news')).listen(80);
    http2.createServer((request, response) => response.end('two')).listen(82);`;
  const client = `
    import http from 'node:http';
    import http2 from 'node:http2';
    await fetch('http://server:81/closed').catch(() => {}); // closed
    await fetch('http://server/slow', { signal: AbortSignal.timeout(100) }).catch(() => {}); // slow
    http.get('http://server/events'); // events
    http2.connect('http://server:82').request({ ':path': '/two' }).resume(); // two`;
  const activity = await record({ server, client });
  expect(listCalls(activity)).toEqual([
    'GET /closed -> ECONNREFUSED @closed',
    'GET /slow -> caller gave up @slow',
    'GET /events -> undefined @events',
    'GET /two -> 200 @two',
  ]);
  expect([activity.calls[2]!.partialReply?.body, activity.calls[3]!.end?.reply?.body]).toEqual(['news', 'two']);
});

it('a compressed body in many pieces is decoded once, with its credentials masked', SLOW, async () => {
  const server = `
    import http from 'node:http';
    import { setTimeout as sleep } from 'node:timers/promises';
    import zlib from 'node:zlib';
import { defineScenario } from '@barksim/authoring';
    http.createServer(async (request, response) => {
      response.writeHead(200, { 'content-encoding': 'gzip' });
      for (const byte of zlib.gzipSync('{"password":"correct-horse","items":[1,2,3]}')) {
        response.write(Buffer.of(byte));
        await sleep(5);
      }
    }).listen(80);`;
  const client = `import http from 'node:http'; http.get('http://server/');`;
  const unzip = vi.spyOn(zlib, 'unzipSync');
  onTestFinished(() => unzip.mockRestore());
  const { calls } = await record({ server, client });
  expect(calls[0]!.partialReply?.body).toBe('{"password":"*************","items":[1,2,3]}');
  expect(unzip).toHaveBeenCalledOnce();
});

it("a command queued in a package's pool is attributed to its own line, not to the release", async () => {
  const pool = `
    import net from 'node:net';
    const socket = net.connect(6379, 'redis');
    const queue = [];
    const send = () => socket.write('*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\n' + queue[0].key + '\\r\\n');
    socket.on('data', () => queue[0].resolve());
    export const get = (key) => new Promise((resolve) => queue.push({ key, resolve }) === 1 && send());
    export const release = () => void (queue.shift(), queue.length > 0 && send());`;
  const redis = `
    import net from 'node:net';
    const replies = ['$-1\\r\\n', '-ERR no\\r\\n>2\\r\\n+message\\r\\n+hello\\r\\n'];
    net.createServer((socket) => socket.on('data', () => replies.length > 0 && socket.write(replies.shift())))
      .listen(6379);`;
  const app = `
    import { get, release } from 'pool';
    const a = get('a'); // a
    const b = get('b'); // b
    get('c'); // c
    await a;
    release(); // release
    await b;
    release(); // release`;
  const files = { 'node_modules/pool/index.js': pool, 'node_modules/pool/package.json': '{"type":"module"}' };
  expect(listCalls(await record({ redis, app }, { files }))).toEqual([
    'GET a -> nil @a',
    'GET b -> ERR no @b',
    'receives [message, hello] -> pushed @unknown',
    'GET c -> undefined @unknown',
  ]);
});

it('a lazy query is attributed to the line that awaits it, even if a helper returns it', async () => {
  const orm = `
    import { writeFile } from 'node:fs/promises';
    export const query = (name) => ({ then: (resolve) => writeFile(name, '1').then(resolve) });`;
  const app = `
    import { query } from 'orm';
    async function returned() {
      return query('b');
    }
    async function main() {
      await query('a'); // a
      await returned(); // b
    }
    await main();`;
  const files = { 'node_modules/orm/index.js': orm, 'node_modules/orm/package.json': '{"type":"module"}' };
  expect(listCalls(await record({ app }, { files }))).toEqual(['write a -> 1 byte @a', 'write b -> 1 byte @b']);
});

/** Returns a run's failure, including its story. */
const failureIn = (scenario: Scenario): Promise<Failure> =>
  callFromEventLoop(() => withStory(scenario, failureOf(scenario, runSeed(scenario, '1'))!));

/** Returns the story with paths shortened to file names. */
const storyIn = ({ story }: Failure): string[] =>
  story!.lines.map(({ text }) => text.replaceAll(/[^\s(]*\/programs-\w+\//g, ''));

describe('a SQLite statement', () => {
  const sqlite = createRequire(new URL('../../../processes/package.json', import.meta.url)).resolve('better-sqlite3');
  const OPEN = `
    import Database from ${JSON.stringify(sqlite)};
    const db = new Database('shop.db');
    db.exec('create table user (name unique, password)'); // create`;

  it('is recorded with its values, rows and line, with secrets masked', SLOW, async () => {
    const app = `${OPEN}
      const insert = db.prepare('insert or abort into user (name, \`password\`) values (?, :word)');
      insert.run('a?', { word: 'hunter2-value' }); // insert
      try { insert.run('a?', { word: 'abc' }) } catch (error) { setTimeout(() => {}, error.stack.length) } // again
      db.prepare("select * from user where name <> '?' and password = ?").get('hunter2-value'); // select`;
    const activity = await record({ app });
    const calls = activity.calls.filter(({ protocol }) => protocol === 'sqlite');
    expect(listCalls({ ...activity, calls })).toEqual([
      'create table user (name unique, password) -> done @create',
      "insert or abort into user (name, password) values ('a?', '*************') -> 1 row @insert",
      "insert or abort into user (name, password) values ('a?', '***') -> " +
        'error: UNIQUE constraint failed: user.name @again',
      "select * from user where name <> '?' and password = '*************' -> 1 row @select",
    ]);
    expect(calls[3]).toMatchObject({
      target: 'shop.db',
      end: { reply: { body: "(name 'a?', password '*************')" } },
    });
    expect(JSON.stringify(activity)).not.toContain('hunter2');
  });

  it('includes its transaction number', SLOW, async () => {
    const app = `${OPEN}
      for (const end of ['commit', 'rollback']) db.exec('begin; delete from user; ' + end + '; select 1');`;
    const calls = (await record({ app })).calls.filter(({ protocol }) => protocol === 'sqlite');
    expect(calls.map(({ transaction }) => transaction ?? '-').join('')).toBe('-111-222-');
  });

  it('appears in the story if it contains an identifier from the violation', SLOW, async () => {
    const app = `${OPEN}
      db.exec('begin');
      for (let n = 100; n < 130; n += 1) db.prepare('insert into user (name) values (?)').run('user' + n);
      setTimeout(() => { throw new Error('user107 is wrong') }, 10);`;
    expect(storyIn(await failureIn(scenarioOf({ app })))).toContain(
      "app calls shop.db: insert into user (name) values ('user107') (app.ts:6) -> 1 row",
    );
  });
});

describe('a failure', () => {
  const server = `
    import http from 'node:http';
    setInterval(() => {}, 30_000);
    http.createServer(async (request, response) => {
      await new Promise(() => {});
    }).listen(80);`;
  const client = `
    import http from 'node:http';
    http.request('http://server/orders', { method: 'PUT', agent: false }).on('error', () => {}).end();`;

  it('caused by a hang shows how far the handler got, and what its node has open', async () => {
    const failure = await failureIn(scenarioOf({ server, client }));
    expect(failure.violation.seen).toMatch(/^server has not answered PUT \/orders for [\d.]+s\. /);
    expect(storyIn(failure)).toEqual([
      expect.stringMatching(/PUT \/orders .* still waiting .*\[its handler got as far as server\.ts:5\]$/),
      expect.stringMatching(
        /^server is left with an interval of 30s \(server\.ts:3\); a connection from client, idle for/,
      ),
    ]);
  });

  it('caused by a connection orphaned in a crash says that no timer will end the wait', async () => {
    const faults = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
    const story = storyIn(await failureIn(scenarioOf({ server, client }, { faults })));
    expect(story.at(-1)).toMatch(
      /^client is left with a connection to server \(client\.ts:3\) whose other end is gone, .*; no timers$/,
    );
    expect(story.join()).not.toContain('its handler');
  });

  it('caused by a dropped request shows the handler, and describes packets in words', SLOW, async () => {
    const faults = [{ kind: 'deploy', nodes: [0], at: SECOND, until: 5 * SECOND }] as const;
    const scenario = scenarioOf({ server, client }, { faults });
    const failure = await failureIn(scenario);
    expect(failure.violation.seen).toContain('drops the request PUT /orders. ');
    expect(storyIn(failure).join()).toContain('its handler got as far as server.ts:5');
    const lines: TraceLine[] = [];
    await callFromEventLoop(() => runSeed(scenario, '1', { trace: (line) => lines.push(line) }));
    const { describePayload } = new RunNodes(scenario, failure.plan, undefined);
    const options = { style: PLAIN, width: 100, nodeNames: [], describe: describePayload };
    expect(formatTraceLines(lines, options).join('\n')).toMatch(/server <- client {2}data {2}PUT \/orders$/m);
  });

  it.each([
    [
      `save('a.tmp'); fs.renameSync('a.tmp', 'a')`,
      'loses the rename of a.tmp to a, because the directory was not synced: a had `new` and now has `old`',
    ],
    [`fs.closeSync(fs.openSync('b', 'wx'))`, 'loses the creation of b, because the directory was not synced: b had no'],
    [`fs.rmSync('a')`, 'loses the deletion of a, because the directory was not synced: a reappears with `old`'],
    [`fs.writeFileSync('a.tmp', 'new'); fs.renameSync('a.tmp', 'a')`, 'loses unsynced writes: a had `new`'],
  ])('caused by a power loss after %s shows what was lost', async (code, loss) => {
    const app = `import fs from 'node:fs';
      const save = (name, text = 'new') => fs.writeFileSync(name, text, { flush: true });
      if (fs.existsSync('a')) throw new Error('a is wrong');
      save('a', 'old');
      setTimeout(() => { ${code} }, 500);
      setInterval(() => {}, 1000);`;
    const faults = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
    const losses = storyIn(await failureIn(scenarioOf({ app }, { faults }))).filter((line) => /synced/.test(line));
    expect(losses).toEqual([expect.stringContaining(loss)]);
  });

  it("strips the program's color codes, and masks secrets between them", SLOW, async () => {
    const app = String.raw`const green = (text) => '\x1b[32m' + text + '\x1b[39m';
      console.log(green('LOG'), 'password:', green('"hunter2-value"'));
      setTimeout(() => { throw new Error(green('lost')) }, 10);`;
    const failure = await failureIn(scenarioOf({ app }));
    const activity = await record({ app });
    expect(failure.violation.seen).toContain('Error: lost');
    expect(activity.output[0]!.text).toBe('LOG password: "*************"');
    expect(JSON.stringify([failure, activity])).not.toMatch(/u001b|hunter2/);
  });

  it.each([
    ["new Pool().emit('error', new Error('lost'))", true],
    ["throw new Error('lost')", false],
  ])('caused by %s says whether a listener is missing', SLOW, async (code, isMissing) => {
    const app = `import { EventEmitter } from 'node:events';
      class Pool extends EventEmitter {}
      setTimeout(() => { ${code} }, 10);`;
    const { seen } = (await failureIn(scenarioOf({ app }))).violation;
    expect(seen.includes("Pool emitted this as an 'error' event, but has no listener")).toBe(isMissing);
  });
});

it('a diagram shows requests but not handshakes', SLOW, async () => {
  const scenario = scenarioOf({ ...PROGRAMS, customer: `${CUSTOMER} throw new Error('done');` });
  const failure = await failureIn(scenario);
  const text = await callFromEventLoop(() => exportFailure(scenario, failure, { format: 'mermaid', isComplete: true }));
  expect(new Set(text.match(/(?<=->>\w+: ).*/g))).toEqual(new Set(['POST /orders', '201 Created']));
});

it('the story and the debugger distinguish cluster workers that send the same reply', SLOW, async () => {
  const api = `
    import cluster from 'node:cluster';
    import { createServer } from 'node:http';
    let count = 0;
    if (cluster.isPrimary) for (const _ of [1, 2]) cluster.fork();
    else createServer((_request, response) => response.end('id' + ++count)).listen(80);`;
  const client = `
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    const next = async () => (await fetch('http://api/next', { method: 'POST' })).text();
    const [first, second] = await Promise.all([next(), next()]);
    if (first === second) throw new Error('duplicate ' + first);`;
  const scenario = scenarioOf({ api, client });
  const story = storyIn(await failureIn(scenario)).join('\n');
  for (const id of [1, 2]) expect(story).toContain(`client calls api (worker ${id}): POST /next`);
  const target = { scenario, seed: '1' };
  expect(await answerTo(target, 'calls')).toContain('client -> api (worker 2)');
  expect(await answerTo(target, 'goto end', 'state api others')).toMatch(/worker\W+2/);
});

describe('the debugger', () => {
  const target = { scenario: scenarioOf(PROGRAMS), seed: '1' };

  it('lists calls, steps between requests, and shows one with its body and its source', SLOW, async () => {
    expect(await answerTo(target, 'calls pen')).toMatch(/^ {2}id .*\n {2}c3 .* customer -> shop +POST \/orders +201/);
    expect(await answerTo(target, 'next call')).toContain('c3  customer calls shop: POST /orders (');
    expect(await answerTo(target, 'goto end', 'previous call', 'call')).toMatch(/^c3 [^]*reply\n {2}\{\n {4}"id": 7,/);
    expect(await answerTo(target, 'call c2')).toMatch(/handling +c1 [^]*shop\.ts:8 +await writeFile\(/);
    expect(await answerTo(target, 'goto end', 'output shop 1')).toMatch(/^ {2}#\d+ .* saved pen \(.*shop\.ts:9\)$/);
  });

  it('has a screen that lists the calls', SLOW, async () => {
    const terminal = await callFromEventLoop(() => new EmulatedTerminal([{ target, description: 'shop' }], 80, 24));
    await terminal.press('c', 'right');
    const screen = (await terminal.lines()).join('\n');
    expect(screen).toMatch(/›c2 .* write orders\.json[^]*\{"item": "book"\}/);
    await terminal.press('q');
  });

  it("shows an event's call, and the events that led to it, in an editor", SLOW, async () => {
    const editor = new Editor(target);
    await editor.request('launch');
    await editor.request('configurationDone');
    await editor.event('stopped');
    await editor.request('evaluate', { expression: 'next call write', context: 'repl' });
    const { threadId } = await editor.event('stopped');
    const { stackFrames } = await editor.request('stackTrace', { threadId });
    const names = stackFrames.map(({ name }: { name: string }) => name).join('\n');
    expect(names).toContain('shop receives POST /orders');
    expect(names).not.toContain('receives connection request');
    const { scopes } = await editor.request('scopes', { frameId: stackFrames[0].id });
    const { variables } = await editor.request('variables', scopes[0]);
    expect(variables).toContainEqual(expect.objectContaining({ name: 'request', value: '{"item": "book"}' }));
    await editor.request('disconnect');
  });
});
