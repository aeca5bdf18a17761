/** A scenario that tests nothing does not pass, and the message says why. */
import assert from 'node:assert';
import fs from 'node:fs';
import path from 'node:path';
import { always, defineScenario, eventually, linearizable, program, progress, uniqueResults } from '@barksim/authoring';
import { keyValue } from '@barksim/authoring/protocols';
import * as fuzzer from '@barksim/fuzzer';
import * as inside from '@barksim/processes/inside';
import { nodeProcess, type ProcessOptions } from '@barksim/services';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW, temporaryFolder } from '../../../../testing/test-kit.ts';

const directory = temporaryFolder('empty-');

const IMPORTS = `
  import assert from 'node:assert'; import http from 'node:http'; import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  import { always, expose, history, sometimes } from 'barksim/inside';
`.replaceAll('\n', '');

/** Returns a process that has this code on line 2 of `program.mjs`. */
function run(text: string, options?: ProcessOptions): ReturnType<typeof nodeProcess> {
  const file = path.join(fs.mkdtempSync(path.join(directory, 'program-')), 'program.mjs');
  fs.writeFileSync(file, `${IMPORTS}\n${text}`);
  return nodeProcess(file, options);
}

const serve = (handler = 'response.end()', address = '80'): string =>
  `http.createServer((request, response) => { ${handler} }).listen(${address});`;
/** Uses `node:http`, because `fetch` would load undici every time a process starts. */
const ask = (url = 'http://server/'): string =>
  `await new Promise((end) => http.get('${url}', { signal: AbortSignal.timeout(500) }, (reply) => reply.resume())` +
  `.on('error', () => {}).on('close', end));`;
const forever = (text: string): string => `for (;;) { ${text} await sleep(1000); }`;

const server = run(serve());
const client = run(forever(ask()));
const withServer = (text: string, options?: ProcessOptions): object => ({
  nodes: { server: run(text, options), client },
});
const withClient = (text: string, options?: ProcessOptions): object => ({
  nodes: { server, client: run(text, options) },
});

/** Runs a campaign. Returns its error, or its violations and gaps on one line, or its verdict if there are none. */
async function verdictOf(given: object, options: Partial<fuzzer.CampaignOptions> = {}): Promise<string> {
  try {
    const scenario = defineScenario({ name: 'shop', nodes: { server, client }, faults: [], ...given });
    const defaults = { seeds: fuzzer.firstSeeds(1), bail: true, checksSample: false, returnsBroken: true };
    const result = await fuzzer.runCampaign({ scenario, ...defaults, ...options });
    const findings = [
      ...result.failures.map(({ property, failure }) => `Violated: ${property} seen ${failure!.violation.seen}`),
      ...result.gaps.map(
        ({ rule, subject, text, output = {} }) => `Gap ${rule} "${rule}:${subject}" ${text} ${JSON.stringify(output)}`,
      ),
      ...result.undecided.flatMap(({ reasons }) => reasons),
    ];
    return result.broken?.message ?? (findings.join(' ').replaceAll(/\s+/g, ' ') || fuzzer.verdictOf(result));
  } catch (error) {
    return (error as Error).message;
  }
}

type Case = readonly [what: string, scenario: object, rule: string, message: string];

const EXITS = `console.error('DATABASE_URL is not set'); process.exit(1);`;
const EMPTY_PASSES: readonly Case[] = [
  [
    'a process that sets an exit code but keeps running',
    withClient(`process.exitCode = 1; ${forever(ask())}`),
    'process/stays-up:client',
    'has set its exit code to 1',
  ],
  [
    'a server that stops after one request',
    withServer(`const server = ${serve(`response.setHeader('connection', 'close').end(); server.close();`)}`),
    'process/stays-up:server',
    'server stops serving',
  ],
  [
    'a route that breaks without faults',
    withServer(`let slots = 3; ${serve('response.writeHead(--slots < 0 ? 500 : 200).end();')}`),
    'process/recovers:server',
    'GET / stops working without any fault',
  ],
  [
    'a main function that waits forever',
    withClient(`async function main() { ${ask()} await new Promise(() => {}); assert.fail(); } main();`),
    'process/finishes:client',
    'program.mjs:2 is still pending',
  ],
  [
    'a console.assert that fails',
    withClient(`${ask()} console.assert(false, 'wrong total');`),
    'process/assertions:client',
    'client: Assertion failed wrong total',
  ],
  [
    'reads whose results are never recorded',
    withClient(forever(`${ask()} history.ok(history.invoke({ f: 'put' })); history.invoke({ f: 'get' });`)),
    'operations/succeed:get',
    "No 'get' operation returned a result",
  ],
  [
    'a server that only writes its log',
    { nodes: { server: run(`process.getBuiltinModule('fs').writeFileSync('log', 'up'); ${serve()}`) } },
    'run/has-events',
    'No node makes a request',
  ],
  [
    'a server that exits later',
    { nodes: { server, client, cron: run(`${ask()} await sleep(2000); ${EXITS}`, { onError: 'restart' }) } },
    'process/stays-up:cron',
    'cron exits with code 1; its last output: DATABASE_URL is not set',
  ],
  [
    'a server on the wrong port',
    withServer(serve(undefined, '3000')),
    'requests/succeed:client to server:80',
    'server listens on 3000.',
  ],
  [
    'a server that only listens on localhost',
    withServer(serve(undefined, `80, 'localhost'`)),
    'requests/succeed:client to server:80',
    'cannot connect to localhost',
  ],
  [
    'a server that always fails',
    withServer(serve(`console.error('no table'); response.writeHead(500).end()`)),
    'requests/succeed:client to server',
    '"server":["no table',
  ],
  [
    'a route that does not exist',
    withServer(serve('response.writeHead(404).end()')),
    'requests/succeed:client to server',
    '(4xx: 10)',
  ],
  [
    'a misspelled host alongside a working one',
    withClient(forever(ask() + ask('http://bnak/'))),
    'requests/succeed:client to bnak',
    'The hosts are server, client.',
  ],
  [
    'a TCP server that never responds',
    {
      nodes: {
        server: run('net.createServer((socket) => socket.resume()).listen(80)'),
        client: run(`net.connect(80, 'server').on('error', () => {}).write('PING')`),
      },
    },
    'requests/succeed:client to server',
    '(one-way: 1)',
  ],
  [
    'a client that waits for the wrong port',
    withClient(ask(), { waitFor: ['server:81'] }),
    'process/starts:client',
    'it waits for server:81. server listens on 80.',
  ],
  [
    'an assertion after the end of the run',
    withClient(`${ask()} await sleep(11_000); assert.equal(1, 2);`),
    'process/finishes:client',
    'it would violate process/no-crash',
  ],
  [
    'a client that needs more time',
    withClient(`for (let n = 0; n < 20; n++) { ${ask()} await sleep(1000); }`),
    'process/finishes:client',
    'The rest of its code never runs',
  ],
  [
    "a client that needs more time and shares the test process's name",
    { nodes: { server, test: run(`for (let n = 0; n < 20; n++) { ${ask()} await sleep(1000); }`) } },
    'process/finishes:test',
    'The rest of its code never runs',
  ],
  [
    'a client whose main function is never called',
    { nodes: { server, client, checker: run('function main() {}') } },
    'process/takes-part:checker',
    'checker never exchanged',
  ],
  [
    'a check in a route that is never requested',
    withServer(
      serve(`if (request.url === '/pay') always(request.method === 'POST', 'orders are posted'); response.end()`),
    ),
    'checks/run:orders are posted',
    "The check 'orders are posted' never ran.",
  ],
  [
    'linearizability without operations',
    { checks: [linearizable(keyValue())] },
    'checks/run:linearizable',
    'No node recorded an operation',
  ],
  ['progress without operations', { checks: [progress()] }, 'checks/run:clients make progress', 'never ran'],
  [
    'a property for an operation that never occurs',
    { ...withClient(`${ask()} history.ok(history.invoke({ f: 'take' }), 1);`), checks: [uniqueResults('tkae')] },
    'checks/run:results are unique',
    'never ran',
  ],
  [
    'operations that never succeed',
    withClient(`${ask()} history.unknown(history.invoke({ f: 'take' }), 'lost');`),
    'operations/succeed',
    '(unknown: 1)',
  ],
  [
    'state machines that do nothing',
    { nodes: { idle: program({ start: () => ({}) }) }, checks: [eventually('holds', () => true)] },
    'run/has-events',
    'Nothing happened',
  ],
];

describe('a scenario that tests too little', () => {
  it.each(EMPTY_PASSES)('does not pass with %s', SLOW, async (_what, scenario, rule, message) => {
    const verdict = await verdictOf(scenario);
    expect(verdict).toContain(rule.split(':')[0]);
    expect(verdict).toContain(message);
    expect(await verdictOf({ ...scenario, rules: { disable: [rule] } })).not.toContain(` ${rule.split(':')[0]} `);
  });

  it('reports the exit code and last output by default', async () => {
    expect(await verdictOf(withServer(EXITS))).toMatch(/^Violated: process\/no-crash.*DATABASE_URL/);
    expect(await verdictOf(withServer('await new Promise(() => {});'))).toContain(
      'its top-level await can never settle',
    );
  });

  it("still reports other requests to a host if the rule is off for a missing agent's port", SLOW, async () => {
    const disable = ['requests/succeed:server to server:8126'];
    const verdictWith = (text: string): Promise<string> =>
      verdictOf({ ...withServer(text + ask('http://localhost:8126/')), rules: { disable } });
    expect(await verdictWith(serve())).toBe('pass');
    expect(await verdictWith(serve(undefined, '3000'))).toContain('requests/succeed:client to server:80');
    expect(await verdictWith(serve() + ask('http://localhost:81/'))).toContain('requests/succeed:server to server:81"');
  });

  it('reports a request without a response, unless that rule is off for the group', SLOW, async () => {
    const longPolling = {
      nodes: {
        server: run(serve(`if (request.url === '/') response.end()`)),
        client: run(`${ask()} http.get('http://server/feed', { agent: false });`),
      },
    };
    expect(await verdictOf(longPolling)).toContain('server has not answered GET /feed');
    expect(await verdictOf({ ...longPolling, rules: { disable: ['process/answers:server'] } })).toBe('pass');
  });

  it.each([
    ["No 'disk-full' fault had an effect", ['disk-full']],
    ["No 'crash' fault started", { kinds: ['crash'], on: ['server'], atMost: { impaired: 0 } }],
  ])('says: %s', SLOW, async (message, faults) => {
    expect(await verdictOf({ faults }, { seeds: fuzzer.firstSeeds(8) })).toContain(message);
  });

  it('lists the checks that a shortened run skips', SLOW, async () => {
    const scenario = { checks: [eventually('all are paid', () => 'no')] };
    expect(await verdictOf(scenario, { run: { untilMicros: 5e6 } })).toContain("skipped these checks: 'all are paid'");
  });

  it.each<[string, object]>([
    ['a client in an endless loop', {}],
    [
      'two nodes with one connection for each direction',
      {
        nodes: Object.fromEntries(
          [
            ['left', 'right'],
            ['right', 'left'],
          ].map(([name, peer]) => [
            name,
            run(`net.createServer((socket) => socket.resume()).listen(80); await sleep(100);
              const socket = net.connect(80, '${peer}').on('error', () => {});
              setInterval(() => socket.write('hi'), 1000);`),
          ]),
        ),
      },
    ],
    [
      'a server that checks its input but never responds',
      {
        nodes: {
          server: run(`net.createServer((socket) => socket.on('data', () => always(true, 'rule'))).listen(80)`),
          client: run(`net.connect(80, 'server').on('error', () => {}).end('a line')`),
        },
      },
    ],
    ['a server that sends a stack trace', withServer(serve('response.end(new Error().stack)'))],
    [
      'an exposed value when Object.prototype has been extended',
      withClient(`Object.prototype.tap = () => {}; expose('list', () => ({ a: [1] })); ${ask()}`),
    ],
    ['a client that sleeps after its check', withClient(`${ask()} always(true, 'rule'); await sleep(30_000);`)],
    ['a watchdog that fires after the end', withClient(`${ask()} setTimeout(() => always(false, 'in time'), 30_000);`)],
    [
      'a route that always takes three seconds',
      {
        nodes: {
          server: run(serve('setTimeout(() => response.end(), 3000)')),
          client: run(`setInterval(() => fetch('http://server/'), 500)`),
        },
      },
    ],
    [
      'a main function that returns while another promise stays pending',
      withClient(
        `function never() { return new Promise(() => {}); } never(); async function main() { ${ask()} } main();`,
      ),
    ],
    ['a client that finishes with a timer pending', withClient(`${ask()} setTimeout(() => {}, 30_000);`)],
    [
      'a line that is not meant to be reached',
      withClient(`${ask()} if (Date.now() < 0) always(false, 'time is positive');`),
    ],
    [
      'the loser of a race',
      {
        nodes: {
          server: run(`let status = 201; ${serve('response.writeHead(status).end(); status = 409')}`),
          first: run(ask(), { waitFor: ['server:80'] }),
          second: run(`await sleep(900); ${ask()}`),
        },
      },
    ],
  ])('passes with %s', SLOW, async (_what, scenario) => {
    expect(await verdictOf(scenario, { checksSample: true })).toBe('pass');
  });
});

describe('a check', () => {
  const ticks = program({ start: (node) => node.after('1s', 'tick'), timers: { tick() {} } });

  it.each<[unknown, string]>([
    [true, 'pass'],
    [false, 'Violated: rule'],
    ['it is wrong', 'seen it is wrong'],
    [undefined, 'undefined'],
    [0, "the check 'rule' returned 0"],
    [null, "the check 'rule' returned null"],
    [[], "the check 'rule' returned an object"],
  ])('that returns %j means the same in a scenario, a handler and a process', SLOW, async (result, verdict) => {
    const inHandler = program({
      start: (node) => node.after('1s', 'check'),
      timers: { check: (_state, node) => node.probe.always(result as boolean, 'rule', 'it holds', 'it does not') },
    });
    expect(await verdictOf({ nodes: { ticks }, checks: [always('rule', () => result as boolean)] })).toContain(verdict);
    expect(
      await verdictOf({ nodes: { ticks }, duration: '10s', checks: [eventually('rule', () => result as boolean)] }),
    ).toContain(verdict);
    expect(await verdictOf({ nodes: { inHandler } })).toContain(verdict);
    expect(await verdictOf(withClient(`${ask()} always(${JSON.stringify(result)}, 'rule');`))).toContain(verdict);
  });

  it('is a usage error if it reads a value that no process exposes', async () => {
    const checks = [eventually('paid', (nodes) => nodes.client.state.exposed.payed)];
    expect(await verdictOf({ ...withClient(`${ask()} expose('paid', () => 1);`), checks })).toMatch(
      /reads exposed\.payed, which client never exposed/,
    );
  });

  it.each([
    ['assert', () => assert(Number('1') === 2)],
    ['assert.deepEqual', () => assert.deepEqual({ paid: 1 }, { paid: 2 })],
    ['expect', () => expect({ paid: 1 }).toEqual({ paid: 2 })],
  ])('is violated if %s throws', SLOW, async (_name, asserts) => {
    const rule = (): true => {
      asserts();
      return true;
    };
    const report = /Violated: rule seen AssertionError: .* \(empty-passes\.test\.ts:\d+\)/;
    expect(await verdictOf({ duration: '10s', checks: [eventually('rule', rule)] })).toMatch(report);
    expect(await verdictOf({ nodes: { ticks }, checks: [eventually('rule', rule)] })).toContain('seen AssertionError');
  });

  it('cannot be called from barksim/inside in a scenario, where it would do nothing', async () => {
    expect(
      await verdictOf({ duration: '10s', checks: [eventually('rule', () => inside.always(false, 'rule') as never)] }),
    ).toContain('only in a nodeProcess()');
  });

  it.each([
    ['always(() => false, "rule")', 'is a function that is never called'],
    ['always(Promise.resolve(false), "rule")', 'returned a promise'],
    ['always("rule", false)', 'has its arguments in the wrong order'],
    ['always(undefined, "rule")', 'received undefined'],
    ['always(false)', 'has no name'],
    ['expose("count", 1)', 'takes a name and a function'],
    ['expose("count", async () => 1)', 'exposed.count'],
    ['sometimes(false, "reached")', 'takes only a name'],
  ])('is a usage error that the program cannot catch: %s', async (call, message) => {
    const verdict = await verdictOf(withClient(`try { ${call}; } catch {} ${ask()}`));
    expect(verdict).toContain(message);
    expect(verdict).toMatch(/program\.mjs:2\)$/);
  });
});

describe('an invalid option', () => {
  it.each<[string, () => object]>([
    ['returned a promise', () => ({ checks: [eventually('rule', (async () => 'wrong') as never)] })],
    ['`checks` is "wrong"; expected a list', () => ({ checks: () => 'wrong' })],
    ["not from 'barksim/inside'", () => ({ checks: [inside.always('rule' as never, (() => true) as never)] })],
    ["unknown option 'atEnd'", () => ({ atEnd: {} })],
    ['too short for faults', () => ({ duration: 30_000, faults: ['pause'] })],
    ['`until: 4 * SECOND`', () => ({ faults: [{ kind: 'crash', nodes: ['server'], at: 3, until: 4 }] })],
    [
      'starts at 30.000000s, but a run lasts',
      () => ({ faults: [{ kind: 'crash', nodes: ['server'], at: 30e6, until: 31e6 }] }),
    ],
    [
      '`faults.on` in defineScenario() is []; expected at least one group (or omit the option)',
      () => ({ faults: { on: [] } }),
    ],
    ['parts per million', () => ({ network: { lossPpm: 0.5 } })],
    ['after the end of the run', () => ({ checks: [progress({ within: '30s' })] })],
    ['`checks[0]` is a function', () => ({ checks: [linearizable] })],
    [
      "`faults` in defineScenario() is \"crash\"; expected 'common', 'all', a list such as ['crash'], [] for none",
      () => ({ faults: 'crash' }),
    ],
    ['did you mean kinds?', () => ({ faults: { kind: ['crash'] } })],
    ["unknown group 'sever' in `faults.on`", () => ({ faults: { on: ['sever'] } })],
    ["unknown group 'sever' in the bug", () => ({ bugs: { slow: { sever: server } } })],
    ["unknown option 'network.loss' in defineScenario(); did you mean lossPpm?", () => ({ network: { loss: 0.5 } })],
    ['invalid group server', () => ({ nodes: { server: './server.js' } })],
    ["unknown rule 'process/answer'", () => ({ rules: { disable: ['process/answer'] } })],
    [
      "unknown group 'sever' in the `rules.disable` entry 'process/answers:sever'",
      () => ({ rules: { disable: ['process/answers:sever'] } }),
    ],
    [
      "unknown group 'clent' in the `rules.disable` entry 'requests/",
      () => ({ rules: { disable: ['requests/succeed:clent to server'] } }),
    ],
    [
      'faults[0] has the code 500: expected 503 or 429',
      () => ({ faults: [{ kind: 'call-fault', nodes: ['server'], action: 'answer', code: 500, at: 0 }] }),
    ],
    [
      'faults[0] has no code: expected 503 or 429',
      () => ({ faults: [{ kind: 'call-fault', nodes: ['server'], action: 'answer', at: 0 }] }),
    ],
    ["unknown node in waitFor 'sever:80'", () => withClient('', { waitFor: ['sever:80'] })],
  ])('is rejected with its file and line: %s', async (message, scenario) => {
    const verdict = await verdictOf(scenario());
    expect(verdict).toContain(message);
    expect(verdict).toMatch(/\(empty-passes\.test\.ts:\d+\)$/);
  });

  it('is also rejected by nodeProcess()', () => {
    expect(() => run('', { evn: {} } as ProcessOptions)).toThrow(
      "unknown option 'evn' in nodeProcess(); did you mean env?",
    );
  });
});

it('a process cannot load a file outside of its project by its absolute path', async () => {
  const secret = path.join(directory, 'secret.json');
  fs.writeFileSync(secret, '{}');
  const file = path.join(fs.mkdtempSync(path.join(directory, 'project-')), 'main.cjs');
  fs.writeFileSync(path.join(file, '../package.json'), '{}');
  fs.writeFileSync(file, `require(${JSON.stringify(secret)});`);
  expect(await verdictOf({ nodes: { main: nodeProcess(file) } })).toContain(
    'cannot see real files outside its project',
  );
});

describe("a run's report", () => {
  it('counts boots, requests by outcome, and how often each check ran', async () => {
    const statuses = `always(true, 'inside'); response.writeHead(Number(request.url.slice(1))).end()`;
    const asks = [200, 204, 404, 503].map((status) => ask(`http://server/${status}`)).join('');
    const nodes = {
      server: run(serve(statuses)),
      client: run(asks + ask('http://server:81/'), { waitFor: ['server:80'] }),
    };
    const scenario = defineScenario({ name: 'shop', nodes, faults: [], checks: [eventually('outside', () => true)] });
    const { tested } = await callFromEventLoop(() => runSeed(scenario, '0'));
    expect(tested.nodes['client']!['client']).toMatchObject({ boots: 1 });
    expect(tested.nodes['client']!['client']!.requests).toEqual({
      server: { '2xx': 2, '4xx': 1, '5xx': 1, 'refused:81': 1 },
    });
    expect(tested.checks).toMatchObject({ inside: 4, outside: 1, 'process/answers': 1 });
  });
});
