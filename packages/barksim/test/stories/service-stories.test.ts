/** The stories of small programs: their exits, lost connections, lines and commands of Redis, and what they cost. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { RunModel, storyModelOf, storyOf as tellModel, withStory } from '@barksim/debugger';
import { redisServer } from '@barksim/servers';
import { callFromEventLoop, failureOf, runSeed, SECOND, Timeline, type Fault, type Scenario } from '@barksim/sim-core';
import { WorldSource } from '@barksim/sim-core/internal';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { SLOW } from '../../../../test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { needRedis } from '../../../servers/test/installed-servers.ts';
import { defineScenario, nodeProcess, type NodeProcess, type ProcessOptions } from '../../src/index.ts';

const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-stories-'));
afterAll(() => fs.rmSync(directory, { recursive: true }));

/** A package that makes its calls when the line of its caller has left the stack. */
const CLIENT = `import net from 'node:net';
  export async function send(text) {
    const socket = net.connect(6379, 'redis');
    await new Promise((resolve) => socket.on('connect', resolve));
    await new Promise((resolve) => socket.on('data', resolve).write(text + '\\r\\n'));
  }
  export const poll = (work) => setInterval(work, 5000);`;
fs.mkdirSync(path.join(directory, 'node_modules/client'), { recursive: true });
fs.writeFileSync(path.join(directory, 'node_modules/client/index.mjs'), CLIENT);
const USE_CLIENT = `import { poll, send } from 'client/index.mjs';`;

const redis = redisServer();

/** Runs each program or server on a node of its own. Places have only the name of their file. */
async function storyOf(
  programs: Readonly<Record<string, string | NodeProcess>>,
  faults: readonly Fault[] = [],
  options: ProcessOptions = {},
): Promise<string[]> {
  const folder = fs.mkdtempSync(path.join(directory, 'programs-'));
  const nodes = Object.entries(programs).map(([name, text]) => {
    if (typeof text !== 'string') return [name, text];
    fs.writeFileSync(path.join(folder, `${name}.mjs`), text);
    return [name, nodeProcess(path.join(folder, `${name}.mjs`), options)];
  });
  const plain = defineScenario({ name: 'story', nodes: Object.fromEntries(nodes), faults: [] });
  const scenario: Scenario = { ...plain, draw: (...args) => ({ ...plain.draw(...args), faults }) };
  const { story } = await callFromEventLoop(() => {
    const failure = failureOf(scenario, runSeed(scenario, '1'))!;
    // Spies count only what the story does.
    vi.clearAllMocks();
    return withStory(scenario, failure);
  });
  return story!.lines.map(({ text }) => text.replaceAll(/[^\s(]*\/(?:programs-\w+|node_modules)\//g, ''));
}

const STAY = 'setInterval(() => {}, 60_000);';
const failsAfter = (millis: number): string => `setTimeout(() => { throw new Error('job7 is lost') }, ${millis});`;

describe('an exit', () => {
  it('is told with its line and the request that it cuts off, however many calls follow', SLOW, async () => {
    const app = `import http from 'node:http';
      http.createServer(() => process.exit(0)).listen(80);`;
    const client = `for (let n = 0; n < 30; n += 1) await fetch('http://app/' + n).catch(() => {}); ${failsAfter(1)}`;
    const story = await storyOf({ app, client });
    expect(story[0]).toContain('client calls app: GET /0 ');
    expect(story.filter((line) => line.includes(' exits '))).toEqual([
      'app exits with code 0, because it calls process.exit (app.mjs:2)',
    ]);
  });

  it('is told if it is the violation', async () => {
    expect(await storyOf({ app: `console.log('up'); setTimeout(() => process.exit(3), 10);` })).toContain(
      'app exits with code 3, because it calls process.exit (app.mjs:1)',
    );
  });

  it('is told if it is at the start of a run without calls, and once for all clients', async () => {
    expect(await storyOf({ one: '', two: '', judge: failsAfter(10) })).toContain(
      'one exits with code 0, because its event loop is empty [later also two]',
    );
  });

  it('is not blamed on the program if a deploy has asked for it', async () => {
    const app = `setInterval(() => {}, 1000); process.on('SIGTERM', () => process.exit(0));`;
    const story = await storyOf({ app, judge: failsAfter(3_000) }, [{ kind: 'deploy', nodes: [0], at: SECOND }]);
    expect(story.join()).toContain('Fault deploy');
    expect(story.join()).not.toContain('process.exit');
  });
});

describe('an unhandled rejection', () => {
  // The error is made in another timer, as in a pool.
  const query = `const query = () => new Promise((_, reject) => setTimeout(() => reject(new Error('no pool')), 12));`;

  it('names the timer that has begun its work, also in a package', async () => {
    expect(
      await storyOf({ app: `${USE_CLIENT} ${query} poll(async () => { await null; await query(); });` }),
    ).toContain(
      'app exits with code 1, because nothing handles a rejection that goes back to an interval of 5s (client/index.mjs:7)',
    );
  });

  it('names its unawaited call, and not the request that has opened the connection of a later message', async () => {
    const app = `import http from 'node:http'; import net from 'node:net';
      http.createServer((_, response) => {
        const handle = async () => { throw new Error('bad message'); };
        (async () => { for await (const message of net.connect(7, 'feed')) handle(message); })();
        response.end();
      }).listen(80);`;
    const feed = `import net from 'node:net';
      net.createServer((socket) => setTimeout(() => socket.write('news'), 2000)).listen(7);`;
    const client = `import http from 'node:http'; http.get('http://app/a', (reply) => reply.resume()); ${STAY}`;
    const story = (await storyOf({ app, feed, client })).join('\n');
    expect(story).toContain('bad message');
    expect(story).toContain('a rejection that goes back to a call that nothing awaits (app.mjs:4)');
  });

  it('names its request, and tells that call among many others', SLOW, async () => {
    const app = `import http from 'node:http'; ${query}
      http.createServer(async ({ url }, response) => { response.end(); if (url === '/audit') await query(); }).listen(80);`;
    const client = `import http from 'node:http';
      for (let n = 0; ; n += 1)
        await new Promise((next) => http.get('http://app/' + (n === 3 ? 'audit' : n), (reply) => next(reply.resume())));`;
    expect((await storyOf({ app, client })).join('\n')).toMatch(
      /client calls app: GET \/audit .*rejection that goes back to the request GET \/audit$/ms,
    );
  });
});

describe('a lost connection', () => {
  beforeEach(needRedis);

  const subscriber = (onClose: string): string => `import net from 'node:net';
    const subscribe = () => net.connect(6379, 'redis').on('error', () => {}).on('close', ${onClose}).resume().write('SUBSCRIBE jobs\\r\\n');
    subscribe(); setInterval(() => {}, 60_000);`;
  const kill: Fault = { kind: 'kill', nodes: [0], at: SECOND, until: 2 * SECOND };
  const lossIn = async (app: string, fault: Fault | Fault[], others = {}) =>
    (await storyOf({ redis, app, ...others, judge: failsAfter(8_000) }, [fault].flat())).find((line) =>
      line.includes('lost connection'),
    );

  it('is told with its last call and its end, unless the process replaces it', SLOW, async () => {
    expect(await lossIn(subscriber('() => {}'), kill)).toMatch(
      /SUBSCRIBE jobs.*\. It ends with \w+ at 1\.\d+s\. Until 8\.\d+s, app does not try to connect to redis again$/,
    );
    expect(await lossIn(subscriber('() => setTimeout(subscribe, 3000)'), kill)).toBeUndefined();
  });

  it('is not one that the server closes after its last reply', async () => {
    const app = `import net from 'node:net'; net.connect(6379, 'redis').resume().write('QUIT\\r\\n'); ${STAY}`;
    expect(await lossIn(app, [])).toBeUndefined();
    expect(await lossIn(app, kill)).toBeUndefined();
  });

  it('is not told after the end of its process, although the node runs', async () => {
    const app = `import { fork } from 'node:child_process'; import net from 'node:net'; ${STAY}
      if (process.send === undefined) fork(import.meta.filename);
      else {
        net.connect(6379, 'redis').on('error', () => {}).resume().write('SUBSCRIBE jobs\\r\\n');
        setTimeout(() => process.exit(), 1500);
      }`;
    expect(await lossIn(app, kill)).toBeUndefined();
  });

  it('is not told if the client goes on with another server', async () => {
    const replica = `import net from 'node:net'; net.createServer((socket) => socket.resume()).listen(6379);`;
    const app = subscriber(`() => net.connect(6379, 'replica').write('SUBSCRIBE jobs\\r\\n')`);
    expect(await lossIn(app, kill, { replica })).toBeUndefined();
  });

  it('has the line of its last call in a large program', SLOW, async () => {
    const app = `${USE_CLIENT} ${STAY} process.on('uncaughtException', () => {});
      const sleep = () => new Promise((resolve) => setTimeout(resolve, 1));
      await sleep();
      for (let n = 0; n < 25_000; n += 1) await null;
      for (let n = 0; n < 60; n += 1) await sleep();
      await send('SUBSCRIBE jobs');`;
    const busy = `import net from 'node:net'; const socket = net.connect(6379, 'redis').on('error', () => {}).resume();
      setTimeout(() => { for (let n = 0; n < 60; n += 1) setTimeout(() => socket.write('SET job7 ' + n + '\\r\\n'), n); }, 500);
      setTimeout(() => process.exit(), 700);`;
    // With two faults, no run without faults is compared.
    const faults = [kill, { ...kill, at: 3 * SECOND, until: 4 * SECOND }];
    expect(await lossIn(app, faults, { busy })).toMatch(/SUBSCRIBE jobs.*\(app.mjs:6\)/);
  });

  it('is told if the process has not noticed the loss', async () => {
    expect(await lossIn(subscriber('() => {}'), { ...kill, kind: 'crash' })).toMatch(
      /SUBSCRIBE jobs.*app keeps it open/,
    );
  });
});

describe('a stuck command', () => {
  beforeEach(needRedis);

  const app = `import net from 'node:net'; const socket = net.connect(6379, 'redis').on('error', () => {}).resume();
    const ping = () => socket.write('*1\\r\\n$4\\r\\nPING\\r\\n');
    ping(); setTimeout(ping, 3000); setTimeout(ping, 40_000);`;
  const pauses = [4, 5, 6, 7].map((n): Fault => ({ kind: 'pause', nodes: [2], at: n * SECOND, until: n * SECOND + 1 }));

  it.each<Fault>([
    { kind: 'dead-connection', nodes: [1], peers: [0], at: SECOND, until: 4 * SECOND },
    { kind: 'idle-drop', nodes: [1], peers: [0], idleMicros: SECOND, at: 2 * SECOND },
  ])('is told with its line, and with the $kind among other faults', async (fault) => {
    const story = (await storyOf({ redis, app, other: STAY }, [fault, ...pauses])).join('\n');
    expect(story).toContain(`Fault ${fault.kind}`);
    expect(story).toContain('PING (app.mjs:2) -> no reply');
    expect(story).toMatch(/app then has a connection to redis \(app.mjs:1\) .*, last used by app.mjs:2/);
    expect(story).toMatch(/no call has arrived since 3\.\d+s\. The run goes on, and its last call is at 40\./);
  });
});

describe('a file', () => {
  const app = `import fs from 'node:fs'; import http from 'node:http';
    http.createServer(({ url }, response) => {
      if (url.startsWith('/save')) { fs.writeFileSync('new', url); fs.renameSync('new', 'jobs'); }
      response.end(url === '/read' ? fs.readFileSync('jobs') : '');
    }).listen(80);`;
  const storyAfter = async (...saves: string[]): Promise<string> => {
    const paths = [...saves, ...Array.from({ length: 10 }, (_, n) => n), 'read'];
    const client = `for (const path of ${JSON.stringify(paths)}) await (await fetch('http://app/' + path)).text();`;
    return (await storyOf({ app, client: client + failsAfter(1) })).join('\n');
  };

  it('is told with the call that erases an identifier of the violation', SLOW, async () => {
    expect(await storyAfter('save/job7', 'save/job8')).toMatch(/write new \/save\/job7.*rename new to jobs/s);
  });

  it('is told with its last changes if the last request reads it', async () => {
    expect(await storyAfter('save/job8')).toMatch(/write new \/save\/job8.*rename new to jobs.*read jobs/s);
  });
});

describe('a story', () => {
  it('names the lines of the packages that are own code', async (context) => {
    needRedis(context);
    const app = `${USE_CLIENT} await send('GET job7'); ${failsAfter(1)}`;
    expect((await storyOf({ redis, app }, [], { ownPackages: ['client'] }))[0]).toMatch(
      /GET job7 \(client\/index.mjs:5\)/,
    );
  });

  it('refuses own packages that are not installed', async () => {
    await expect(storyOf({ app: '' }, [], { ownPackages: ['clint'] })).rejects.toThrow(
      'unknown package clint in ownPackages',
    );
  });

  it('is the same for a model that goes on after the violation', async (context) => {
    needRedis(context);
    const file = path.join(directory, 'late.mjs');
    fs.writeFileSync(
      file,
      `import net from 'node:net'; ${STAY} net.connect(6379, 'redis').on('error', () => {}).resume().write('SUBSCRIBE jobs\\r\\n');`,
    );
    const plain = defineScenario({ name: 'late', nodes: { redis, app: nodeProcess(file) }, faults: [] });
    const faults: Fault[] = [{ kind: 'kill', nodes: [0], at: SECOND, until: 2 * SECOND }];
    const scenario: Scenario = { ...plain, draw: (...args) => ({ ...plain.draw(...args), faults }) };
    const [long, short] = await callFromEventLoop(() =>
      [10 * SECOND, 3 * SECOND].map((untilMicros) => {
        const timeline = new Timeline(scenario, '1', { untilMicros });
        const at = { eventIndex: timeline.indexAt(3 * SECOND), atMicros: 3 * SECOND };
        const violation = { property: 'late', expected: '', seen: '', nodes: [], ...at };
        return tellModel(storyModelOf(new RunModel(timeline, violation), {}));
      }),
    );
    expect(short!.lines.length).toBeGreaterThan(1);
    expect(long).toEqual(short);
  });

  it('executes the run twice, and takes the stack traces of a large program only near its lines', async (context) => {
    needRedis(context);
    const app = `${USE_CLIENT}
      const sleep = () => new Promise((resolve) => setTimeout(resolve, 1));
      setTimeout(async () => {
        for (let n = 0; n < 25_000; n += 1) await null;
        for (let n = 0; n < 60; n += 1) await sleep();
        await send('GET job7');
        ${failsAfter(1)}
      }, 1);`;
    const [worlds, stacks] = [vi.spyOn(WorldSource.prototype, 'create'), vi.spyOn(Error, 'captureStackTrace')];
    onTestFinished(() => void vi.restoreAllMocks());
    expect((await storyOf({ redis, app })).join('\n')).toMatch(/GET job7.* \(app.mjs:6\)/);
    expect(worlds).toHaveBeenCalledTimes(2);
    expect(stacks.mock.calls.length).toBeLessThan(2_000);
  });

  it('takes a limited number of stack traces in an event with very many promises', SLOW, async () => {
    const app = `setTimeout(async () => { for (let n = 0; n < 80_000; n += 1) await null; throw new Error('lost'); }, 1);`;
    const stacks = vi.spyOn(Error, 'captureStackTrace');
    onTestFinished(() => void vi.restoreAllMocks());
    expect((await storyOf({ app })).join('\n')).toContain('lost');
    expect(stacks.mock.calls.length).toBeLessThan(60_000);
  });
});

describe('a command of Redis', () => {
  beforeEach(needRedis);

  const sending = (...words: readonly string[]): string => {
    const bytes = `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
    return `import net from 'node:net';
      net.connect(6379, 'redis').on('error', () => {}).resume().write(${JSON.stringify(bytes)});`;
  };

  it('with a script has its hash, its first key and the argument with the identifier', async () => {
    const script = `${'-- a comment\n'.repeat(3_000)}return 1`;
    const keys = Array.from({ length: 30 }, (_, n) => `queue:of:awards:key-${n}`);
    const story = await storyOf({
      redis,
      app: sending('EVAL', script, '30', ...keys, 'job7', 'other') + failsAfter(100),
    });
    const hash = createHash('sha1').update(script).digest('hex').slice(0, 7);
    expect(story[0]).toContain(`app calls redis: EVAL (script ${hash}) 30 queue:of:awards:key-0 … job7 … -> 1`);
  });

  it('that waits for data is no hang', async () => {
    const programs = { worker: sending('BZPOPMIN', 'marker', '5'), other: sending('BRPOP', 'job7', '0') };
    const story = await storyOf({ redis, ...programs, judge: failsAfter(3_000) });
    expect(story.filter((line) => /redis/.test(line))).toEqual(['other calls redis: BRPOP job7 0 -> waits for data']);
  });

  it.each<[string, string, Fault]>([
    ['has lost it', '0', { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }],
    ['misses its timeout', '2', { kind: 'pause', nodes: [0], at: SECOND, until: 9 * SECOND }],
  ])('that blocks is a hang if the server %s', async (_, timeout, fault) => {
    const story = await storyOf({ redis, app: sending('BRPOP', 'job7', timeout) + failsAfter(5_000) }, [fault]);
    expect(story.join()).toContain('no reply: still waits after');
    expect(story.join()).not.toContain('redis then has');
  });
});
