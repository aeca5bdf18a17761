/** Tests how stories show exits, rejections, files and replies, and how much they cost to build. */
import { always, defineScenario, eventually, program, type Node } from '@barksim/authoring';
import { withStory } from '@barksim/debugger';
import { callFromEventLoop, failureOf, runSeed, SECOND, type Scenario, type Story } from '@barksim/sim-core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { processOf } from '../support/run-programs.ts';
import { failsAfter, STAY, storyOf, USE_CLIENT } from '../support/tell-story.ts';

describe('an exit', () => {
  it('is shown with its line and the request that it cuts off, however many calls follow', SLOW, async () => {
    const app = `import http from 'node:http';
      http.createServer(() => process.exit(0)).listen(80);`;
    const client = `for (let n = 0; n < 30; n += 1) await fetch('http://app/' + n).catch(() => {}); ${failsAfter(1)}`;
    const story = await storyOf({ app, client });
    expect(story[0]).toContain('client calls app: GET /0 ');
    expect(story.filter((line) => line.includes(' exits '))).toEqual([
      'app exits with code 0 because it calls process.exit (app.mjs:2)',
    ]);
  });

  it('is shown if it is the violation', async () => {
    expect(await storyOf({ app: `console.log('up'); setTimeout(() => process.exit(3), 10);` })).toContain(
      'app exits with code 3 because it calls process.exit (app.mjs:1)',
    );
  });

  it('is shown at the start of a run without calls, once for all clients', async () => {
    expect(await storyOf({ one: '', two: '', judge: failsAfter(10) })).toContain(
      'one exits with code 0 because its event loop is empty [followed by two]',
    );
  });

  it('is not blamed on the program if a deploy requested it', SLOW, async () => {
    const app = `setInterval(() => {}, 1000); process.on('SIGTERM', () => process.exit(0));`;
    const story = await storyOf({ app, judge: failsAfter(3_000) }, [{ kind: 'deploy', nodes: [0], at: SECOND }]);
    expect(story.join()).toContain('Fault (deploy)');
    expect(story.join()).not.toContain('process.exit');
  });
});

describe('an unhandled rejection', () => {
  // The error is created in a different timer, as it would be in a pool.
  const query = `const query = () => new Promise((_, reject) => setTimeout(() => reject(new Error('no pool')), 12));`;

  it('points to the timer that started the work, even inside a package', async () => {
    expect(
      await storyOf({ app: `${USE_CLIENT} ${query} poll(async () => { await null; await query(); });` }),
    ).toContain('app exits with code 1 because of an unhandled rejection ' + 'from a 5s interval (client/index.mjs:7)');
  });

  it('points to the unawaited call, not to the request that originally opened the connection', SLOW, async () => {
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
    expect(story).toContain('an unhandled rejection from an unawaited call (app.mjs:4)');
  });

  it('points to its request, and picks that call out of many', SLOW, async () => {
    const app = `import http from 'node:http'; ${query}
      http.createServer(async ({ url }, response) => {
        response.end();
        if (url === '/audit') await query();
      }).listen(80);`;
    const client = `import http from 'node:http';
      for (let n = 0; ; n += 1) {
        const url = 'http://app/' + (n === 3 ? 'audit' : n);
        await new Promise((next) => http.get(url, (reply) => next(reply.resume())));
      }`;
    expect((await storyOf({ app, client })).join('\n')).toMatch(
      /client calls app: GET \/audit .*rejection from the request GET \/audit$/ms,
    );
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

  it('is shown with the call that erased an identifier from the violation', SLOW, async () => {
    expect(await storyAfter('save/job7', 'save/job8')).toMatch(/write new \/save\/job7.*rename new to jobs/s);
  });

  it('is shown with its last changes if the last request reads it', SLOW, async () => {
    expect(await storyAfter('save/job8')).toMatch(/write new \/save\/job8.*rename new to jobs.*read jobs/s);
  });
});

describe('a story', () => {
  it('rejects `ownPackages` that are not installed', async () => {
    await expect(storyOf({ app: '' }, [], { ownPackages: ['clint'] })).rejects.toThrow(
      'unknown package clint in ownPackages',
    );
  });

  it('limits the number of stack traces in an event with a huge number of promises', SLOW, async () => {
    const app = `setTimeout(async () => {
      for (let n = 0; n < 80_000; n += 1) await null;
      throw new Error('lost');
    }, 1);`;
    const stacks = vi.spyOn(Error, 'captureStackTrace');
    onTestFinished(() => void vi.restoreAllMocks());
    expect((await storyOf({ app })).join('\n')).toContain('lost');
    expect(stacks.mock.calls.length).toBeLessThan(60_000);
  });
});

describe('a reply', () => {
  const GET = `import http from 'node:http';
    const get = (url) => new Promise((end) => http.get(url, (reply) => reply.resume().on('end', end)));`;

  async function storyAfter(paths: readonly string[], body: string): Promise<string> {
    const app = `${GET} http.createServer((_, response) => response.end('${body}')).listen(80);`;
    const client = `${GET}
      for (const path of ${JSON.stringify(paths)}) await get('http://app' + path);
      throw new Error('job7 is lost');`;
    return (await storyOf({ app, client })).join('\n');
  }

  it.each([
    ['["job8"]', true],
    ['["job7"]', false],
    ['[]', false],
  ])('with the body %s has a remark about the lost identifier: %s', async (body, hasRemark) => {
    const story = await storyAfter(['/add/job7', '/jobs'], body);
    expect(story.includes('the reply does not contain job7')).toBe(hasRemark);
  });
});

describe('a node whose password changes', () => {
  const machine = program({
    start(node: Node) {
      node.after('10ms', 'renew');
      return { password: 'Old918273645', keys: new Map([[{ password: 'Key918273645' }, 1]]), isRenewed: false };
    },
    timers: { renew: (state) => void Object.assign(state, { password: 'Newer918273645', isRenewed: true }) },
  });
  const exposing = processOf(
    'exposing',
    `import dgram from 'node:dgram';
     import { expose } from 'barksim/inside';
     let isRenewed = false;
     expose('password', () => (isRenewed ? 'Newer' : 'Old') + 918273645);
     expose('isRenewed', () => isRenewed);
     const socket = dgram.createSocket('udp4', () => (isRenewed = true)).bind(7);
     setTimeout(() => socket.send(Buffer.alloc(4), 7, 'app'), 10);`,
  );

  function tell(app: typeof machine | typeof exposing): Promise<Story> {
    const checks = [always('is old', ({ app: { state } }: any) => (state.exposed ?? state).isRenewed !== true)];
    const scenario = defineScenario({ name: 'secret', nodes: { app }, faults: [], checks });
    return callFromEventLoop(() => withStory(scenario, failureOf(scenario, runSeed(scenario, '1'))!).story!);
  }

  it.each([
    ['state machine', machine],
    ['process', exposing],
  ])('has the password masked in the story and in its final state, as a %s', async (_kind, app) => {
    const story = await tell(app);
    expect(story.lines.map(({ text }) => text).join()).toMatch(/password "\*+" → "\*+"/);
    expect(story.nodes[0]!.text).toMatch(/password is "\*+"/);
    expect(JSON.stringify(story)).not.toContain('918273645');
  });

  it('has no handler name for a binary datagram', async () => {
    expect((await tell(exposing)).focus).toEqual({ eventIndex: expect.any(Number), node: 'app' });
  });
});

it.each([
  ['after', `socket.on('data', () => socket.write('has job7'))`, /wants job7.* -> has job7/],
  ['before', `socket.write('has job7')`, /app receives has job7 from peer/],
])('bytes are a reply only if the call has arrived: written %s its arrival', async (_when, serve, line) => {
  const story = await storyOf({
    peer: `import net from 'node:net'; net.createServer((socket) => ${serve}).listen(7);`,
    app: `import net from 'node:net'; net.connect(7, 'peer').resume().write('wants job7'); ${failsAfter(100)}`,
  });
  expect(story.join('\n')).toMatch(line);
});

it('a story shows a lost datagram at its step, and counts repeats for each sender', async () => {
  const gossip = processOf(
    'gossip',
    `import dgram from 'node:dgram';
     import { hostname } from 'node:os';
     import { expose } from 'barksim/inside';
     const items = [];
     expose('items', () => items);
     const socket = dgram.createSocket('udp4', ([id]) => items.push('item' + id)).bind(7);
     for (const round of [1, 2, 3]) setTimeout(() => {
       const id = 10 * hostname()[1] + round;
       items.push('item' + id);
       for (const peer of ['n1', 'n2', 'n3']) if (peer !== hostname()) socket.send(Buffer.of(id), 7, peer);
     }, 100 * round);`,
  );
  const checks = [
    eventually('converges', ({ n }: any) => n[2].state.exposed.items.includes('item11') || 'n3 lacks item11'),
  ];
  const plain = defineScenario({ name: 'gossip', duration: '1s', nodes: { n: [3, gossip] }, faults: [], checks });
  const faults = [{ kind: 'partition', at: 0, until: 150_000, groups: [[0], [2]] }] as const;
  const scenario: Scenario = { ...plain, draw: (...args) => ({ ...plain.draw(...args), faults }) };
  const { story } = await callFromEventLoop(() => withStory(scenario, failureOf(scenario, runSeed(scenario, '1'))!));
  const text = story!.lines.map((line) => line.text).join('\n');
  expect(text).toMatch(/n1 runs a timer.*"item11".*\[lost in transit: udp to n3/);
  expect(new Set(text.match(/\d+ similar events/g))).toEqual(new Set(['3 similar events']));
});
