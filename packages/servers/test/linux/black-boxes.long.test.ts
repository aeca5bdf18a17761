/**
 * Tests faults, histories, stories and server recordings for Linux programs, using `register.py` as both the server and
 * the client.
 */
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { defineScenario, eventually, linearizable, type ScenarioOptions } from '@barksim/authoring';
import { register } from '@barksim/authoring/protocols';
import { withStory } from '@barksim/debugger';
import { nodeProcess } from '@barksim/services';
import {
  callFromEventLoop,
  failureOf,
  runSeed,
  SECOND,
  SeededStreams,
  type Fault,
  type Scenario,
  type Trigger,
} from '@barksim/sim-core';
import { linuxClient, linuxServer, type LinuxServerOptions } from '../../src/index.ts';
import { needPython, pythonProgram } from '../python-program.ts';
import { writeFiles } from '../write-files.ts';

type Faults = NonNullable<ScenarioOptions<any, any>['faults']>;

const SOURCE = new URL('register.py', import.meta.url);
const PARTITION: Fault = { kind: 'partition', groups: [[0], [1]], at: SECOND / 2, until: 3 * SECOND };
const IDLE_DROP: Fault = { kind: 'idle-drop', nodes: [1], peers: [0], idleMicros: SECOND / 2, at: SECOND };

beforeEach(needPython);

function scenarioOf(role: string, mistake: string, faults: Faults = 'common'): Scenario {
  return defineScenario<any>({
    name: 'register',
    nodes: {
      server: linuxServer({ ...pythonProgram(SOURCE, role, mistake), port: 7000 }),
      client: linuxClient(pythonProgram(SOURCE, 'client', mistake)),
    },
    faults,
    checks: [linearizable(register())],
    duration: '15s',
  });
}

const run = (scenario: Scenario, seed = 0) => callFromEventLoop(() => runSeed(scenario, String(seed)));

/** Returns the random faults of many seeds. Only the first seed runs. */
async function drawFaults(scenario: Scenario): Promise<Fault[]> {
  await run(scenario);
  return Array.from({ length: 200 }, (_, seed) => scenario.draw(new SeededStreams(String(seed))).faults).flat();
}

it('finds a reply sent before its sync with random faults, and shows the cause from the log', async () => {
  // A failed sync would expose the bug too, but this story is about a power loss.
  const faults: Faults = { except: ['call-fault'] };
  const scenario = scenarioOf('server', 'answers-first', faults);
  for (let seed = 0; seed < 200; seed += 2) {
    const failure = failureOf(scenario, await run(scenario, seed));
    if (failure === undefined) continue;
    const { story } = await callFromEventLoop(() => withStory(scenario, failure));
    const text = story!.lines.map((line) => line.text).join('\n');
    // The power loss may take any number of writes, or only part of one.
    expect(text).toMatch(/server loses power.*unsynced writes: .*bytes of value.*server: recovers.*op\d+ \(read/s);
    expect(text).not.toContain('serves a request');
    return expect((await run(scenarioOf('server', 'none', faults), seed)).verdict).toBe('pass');
  }
  expect.unreachable('all seeds have passed');
});

it.each([
  ['prints:serves a', true],
  ['prints:never', false],
  ['server/syncs', true],
  ['server/answers', true],
  ['server/sends-during-sync', false],
])('detects whether a correct server reaches the moment %s', async (when, fires) => {
  const triggers: Trigger[] = [{ when, nodes: [0], fault: { kind: 'pause', nodes: ['it'] } }];
  const { plan } = await run(scenarioOf('server', 'none', { draw: () => ({ settings: null, faults: [], triggers }) }));
  expect(plan.faults.length > 0).toBe(fires);
});

it.each<[string, Fault, number]>([
  ['inputs', { kind: 'batched-inputs', nodes: [0], at: SECOND, maxMicros: SECOND }, 3],
  ['threads', { kind: 'stalled-threads', nodes: [0], at: SECOND, ppm: 150_000, maxMicros: SECOND / 10 }, 4],
])('only lets %s race under the matching fault', async (race, fault, code) => {
  expect((await run(scenarioOf('race', race, []))).violations).toEqual([]);
  expect((await run(scenarioOf('race', race, [fault]))).violations[0]?.seen).toContain(`exits with code ${code}`);
});

it('ends connections as Linux does after a half-close, an abortive close and a reboot', async () => {
  const source = new URL('connection-ends.py', import.meta.url);
  const scenario = defineScenario({
    name: 'ends',
    nodes: {
      server: linuxServer({ ...pythonProgram(source, 'server'), port: 7000 }),
      client: linuxClient(pythonProgram(source, 'client')),
    },
    faults: [{ kind: 'crash', nodes: ['server'], at: 3 * SECOND, until: 4 * SECOND }],
  });
  const [{ seen, atMicros } = {}] = (await run(scenario)).violations;
  expect(seen).toContain('client exits with code 5');
  expect(atMicros).toBeGreaterThan(4 * SECOND);
});

it.each([
  ['stays', {}, 8],
  ['is corrected', { until: 5 * SECOND }, 5],
])('ends a wait when the wall clock says so, after a step back that %s', async (_claim, window, seconds) => {
  const source = `import ctypes, socket, sys, time
listener = socket.create_server(('', 7000))
started = time.monotonic()
deadline = (ctypes.c_long * 2)(round(time.time()) + 3, 0)
ctypes.CDLL(None).clock_nanosleep(time.CLOCK_REALTIME, 1, deadline, None)
sys.exit(5 if time.time() >= deadline[0] and abs(time.monotonic() - started - ${seconds}) < 0.7 else 6)`;
  const scenario = defineScenario({
    name: 'wall',
    nodes: { server: linuxServer({ command: '/usr/bin/python3', args: ['-S', '-c', source], port: 7000 }) },
    faults: [{ kind: 'clock-step', nodes: ['server'], stepMicros: -5 * SECOND, at: SECOND, ...window }],
    duration: '10s',
  });
  expect((await run(scenario)).violations[0]?.seen).toContain('exits with code 5');
});

it.each<[string, string, string, number, Fault[]?]>([
  ['accepts part of a write, and then nothing, until the peer has caught up', 'fills', 'resume', 35_000],
  ['blocks a writer until the peer reads, and is delivered after the exit', 'blocks', 'resume', 1_000_000],
  ['is delivered after an exit during a partition', 'waits', 'resume', 100_000, [PARTITION]],
  ['wakes a blocked writer when the peer goes away', 'fails', 'destroy', 0],
  ['wakes a blocked writer whose peer had already closed', 'fails-late', 'destroy', 0],
])('a send buffer %s', async (_claim, mode, action, bytes, faults = []) => {
  const client = `
    import net from 'node:net';
    let count = 0;
    const socket = net.connect(7000, 'server').on('data', ({ length }) => (count += length)).pause();
    socket.on('close', () => process.exit(count === ${bytes} ? 0 : 5));
    setTimeout(() => socket.${action}(), ${mode === 'blocks' ? 2000 : 500});
    setTimeout(() => process.exit(6), 8000);`;
  const scenario = defineScenario({
    name: 'send-buffer',
    nodes: {
      server: linuxServer({ ...pythonProgram(new URL('send-buffer.py', import.meta.url), mode), port: 7000 }),
      client: nodeProcess(path.join(writeFiles({ 'client.mjs': client }), 'client.mjs')),
    },
    faults,
    duration: '10s',
    checks: [eventually('the server exits', ({ server }) => !server.isUp)],
  });
  expect((await run(scenario)).violations).toEqual([]);
});

/** A subscriber and its publisher, whose connection stays idle. */
function subscriptionNodes(mode: string) {
  const program = (role: string) =>
    linuxServer({ ...pythonProgram(new URL('keep-alive.py', import.meta.url), role, mode), port: 7000 });
  return { publisher: program('publisher'), subscriber: program('subscriber') };
}

function subscription(mode: string, faults: Faults): Scenario {
  return defineScenario<any>({ name: 'keep-alive', nodes: subscriptionNodes(mode), faults, duration: '20s' });
}

it.each([
  ['times out if keepalive is turned on before it connects', 'before-connect', 7],
  ['times out if keepalive is turned on after it connects', 'after-connect', 7],
  ['times out if it inherits keepalive from its listener', 'listener', 7],
  ['times out if it sends data with TCP_USER_TIMEOUT', 'user-timeout', 7],
  ['hangs if keepalive is turned off again', 'turned-off', undefined],
])('a dropped connection %s', async (_claim, mode, seconds) => {
  const exits = (await run(subscription(mode, [IDLE_DROP]))).violations;
  expect(exits.map(({ seen, atMicros }) => [/exits with code 5/.test(seen), Math.floor(atMicros / SECOND)])).toEqual(
    seconds === undefined ? [] : [[true, seconds]],
  );
});

it('loses what it writes to a dead connection', async () => {
  const death: Fault = { kind: 'dead-connection', nodes: [1], peers: [0], at: SECOND, until: 3 * SECOND };
  expect((await run(subscription('user-timeout', [death]))).violations[0]?.seen).toContain('exits with code 5');
});

it("doesn't let TCP_USER_TIMEOUT expire while the peer is only paused", async () => {
  const pause = { kind: 'pause', nodes: ['publisher'], at: SECOND, until: 90 * SECOND } as const;
  expect((await run(subscription('user-timeout', [pause]))).violations).toEqual([]);
});

it("waits for the 150 seconds that Go's keepalive takes, even in a busy system", async () => {
  const busy = nodeProcess(path.join(writeFiles({ 'busy.mjs': 'setInterval(() => {}, 10);' }), 'busy.mjs'));
  const scenario = defineScenario({
    name: 'like-go',
    nodes: { ...subscriptionNodes('like-go'), busy },
    faults: [IDLE_DROP],
    checks: [eventually('the subscriber notices', ({ subscriber }) => !subscriber.isUp)],
  });
  expect((await run(scenario)).verdict).toBe('pass');
});

it.each([
  ['none', ['dead-connection', 'idle-drop']],
  ['after-connect', ['dead-connection']],
])('drops connections at random, but only finds them idle without keepalive: %s', async (mode, expected) => {
  const scenario = subscription(mode, 'common');
  const kinds = (await drawFaults(scenario)).map(({ kind }) => kind);
  expect(['dead-connection', 'idle-drop'].filter((kind) => kinds.includes(kind as never))).toEqual(expected);
  expect(kinds).toContain('refused-connections');
});

function withPeer(faults: Faults, options?: Partial<LinuxServerOptions>): Scenario {
  const program = { ...pythonProgram(new URL('new-address.py', import.meta.url)), port: 7000 };
  const nodes = { watcher: linuxServer({ ...program, ...options }), peer: linuxServer(program) };
  return defineScenario<any>({ name: 'new-address', nodes, faults, duration: '10s' });
}

it("finds a peer's new address at its next lookup after a deploy", async () => {
  const deploy: Fault = { kind: 'deploy', nodes: ['peer'], changesAddress: true, at: SECOND, until: 5 * SECOND };
  expect((await run(withPeer([deploy]))).violations[0]?.seen).toContain('watcher exits with code 5');
});

it('changes addresses in random deploys, except for one that a program is configured with', async () => {
  const faults = await drawFaults(withPeer('common', { env: ({ addresses }) => ({ PEER: addresses['peer']! }) }));
  const moved = faults.flatMap((fault) => (fault.kind === 'deploy' && fault.changesAddress ? fault.nodes : []));
  expect(new Set(moved)).toEqual(new Set([0]));
});

it('warns of lost temporary files only after a restart, and only if the data directory is unused', async () => {
  const kill: Fault = { kind: 'kill', nodes: [0], at: SECOND, until: 2 * SECOND };
  expect((await run(scenarioOf('server', 'uses-tmp', [kill]))).remarks).toMatchObject([
    {
      title: expect.stringMatching('^process/keeps-files'),
      seen: expect.stringContaining('loses the file /tmp/value'),
    },
  ]);
  expect((await run(scenarioOf('server', 'uses-tmp', []))).remarks).toEqual([]);
  expect((await run(scenarioOf('server', 'has-pid-file', [kill]))).remarks).toEqual([]);
});

it('refuses bit rot that makes a sector unreadable', async () => {
  const rot: Fault = { kind: 'bit-rot', node: 'server', failsReads: true, at: SECOND };
  await expect(run(scenarioOf('server', 'none', [rot]))).rejects.toThrow('failsReads is set, but server is a Linux');
});

it('refuses a history that the client has buffered', async () => {
  await expect(run(scenarioOf('server', 'no-flush', []))).rejects.toThrow('Flush the output after each line');
});
