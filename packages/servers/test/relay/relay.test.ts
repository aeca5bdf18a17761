/** The relay between a node's sockets and its server. Each test supplies the server's replies. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import type { Protocol } from '../../src/relay/protocol.ts';
import { Relay } from '../../src/relay/relay.ts';
import type { RelayInput } from '../../src/supervised/relay-contract.ts';
import type { ServerReply, ServerRequest } from '../../src/supervised/supervisor-messages.ts';
import { recordingHost } from '../scripted/recording-host.ts';
import { output, scriptedSetup } from '../scripted/scripted-server.ts';

const peer = { address: '10.0.0.9', port: 4000 };
const BOOT: RelayInput = { type: 'boot' };
const TICK: RelayInput = { type: 'tick' };
const ACCEPT = { type: 'accept', socket: 1, port: 80, peer } as const;
const DATA: RelayInput = { type: 'data', socket: 1, bytes: 'ping' };
const exit = (code: number) => ({ exit: { code, log: 'first\nlast' } });

/** `handle` takes an input, and the replies to the requests that it causes. */
function create(protocol: Protocol = {}) {
  const { host, node } = recordingHost();
  const requests: ServerRequest[] = [];
  let replies: Partial<ServerReply>[] = [];
  const setup = scriptedSetup(() => (request) => {
    requests.push(request);
    return replies.shift() ?? {};
  });
  let relay = new Relay(host, setup, 80, () => protocol);
  const restart = () => (relay = new Relay(host, setup, 80, () => protocol));
  const handle = (input: RelayInput, ...next: Partial<ServerReply>[]) => {
    replies = next;
    return relay.handle(input);
  };
  return { relay, node, requests, handle, restart };
}

/** Creates a relay whose server is ready and has one client. */
function serve(protocol?: Protocol) {
  const server = create(protocol);
  server.handle(BOOT, { listens: [80] });
  server.handle(ACCEPT);
  server.requests.length = 0;
  return server;
}

describe('a boot', () => {
  it('opens other ports immediately, and the main port when the server is ready', () => {
    let isReady = false;
    const { handle } = create({ isReady: () => isReady });
    expect(handle(BOOT, { listens: [80, 81] })).toEqual([{ type: 'listen', port: 81 }]);
    isReady = true;
    expect([handle(TICK), handle(TICK)]).toEqual([[{ type: 'listen', port: 80 }], []]);
  });

  it('only gets a head start the first time, and has instant syncs', () => {
    const { handle, requests, restart } = create({ headStartMicros: 500 });
    handle(BOOT, { wakeMicros: -200 }, { listens: [80] });
    restart();
    handle(BOOT);
    expect(requests).toMatchObject(
      [-500, -200, 0].map((micros) => ({ monotonicMicros: micros, wallMicros: 1e9 + micros, syncMicros: 0 })),
    );
  });

  it('waits for its delay, even across a restart', () => {
    const { handle, node, restart } = create({ startDelayMicros: 500 });
    expect(handle(BOOT)).toEqual([{ type: 'tick', delayMicros: 500 }]);
    expect(handle({ type: 'stop' })).toEqual([{ type: 'exit', code: 0 }]);
    node.nowMicros = 200;
    restart();
    expect(handle(BOOT)).toEqual([{ type: 'tick', delayMicros: 300 }]);
    node.nowMicros = 500;
    expect(handle(TICK, { listens: [80] })).toEqual([{ type: 'listen', port: 80 }]);
  });

  it('reports the main port as missing until the server has listened on it once', () => {
    const { relay, handle, restart } = create();
    expect([relay.missingPort, restart().missingPort]).toEqual([80, 80]);
    handle(BOOT, { listens: [80] });
    expect(restart().missingPort).toBeUndefined();
  });

  it('fails if the server still only listens on 127.0.0.1 after two seconds', () => {
    const { handle, node } = create();
    handle(BOOT, { listensLocally: [80], wakeMicros: 2 * SECOND });
    node.nowMicros = 2 * SECOND;
    expect(() => handle(TICK, { wakeMicros: 2 * SECOND + 1 })).toThrow('db1: Scripted 1.0 listens on 127.0.0.1:80');
  });
});

describe('an exit', () => {
  it('during the boot is a usage error, unless a fault may be its cause', () => {
    expect(() => create().handle(BOOT, exit(1))).toThrow('does not start: it exits with code 1');
    const { handle, node } = create();
    node.isUndisturbed = false;
    expect(handle(BOOT, exit(1)).at(-1)).toEqual({ type: 'exit', code: 1 });
  });

  it.each([
    [0, {}, []],
    [1, {}, ['first', 'last']],
    [1, { printed: 'own\tline\n' }, ['own  line']],
  ])('with code %i and %j prints %j, and ends the relay', (code, reply, lines) => {
    const { handle } = serve();
    expect(handle(DATA, { ...exit(code), ...reply })).toEqual([
      ...lines.map((text) => ({ type: 'print', text })),
      { type: 'exit', code },
    ]);
    expect(handle(DATA)).toEqual([]);
  });

  it.each([
    ['close', 0],
    ['connected', 1],
  ] as const)('of a joining member after "%s" is expected, with %i warnings', (type, warnings) => {
    const { handle, node } = create({ retriesJoin: true });
    expect(handle(BOOT, { connects: [{ connection: 7, peer }] })).toEqual([{ type: 'connect', socket: -1, peer }]);
    expect(handle({ type, socket: -1 }, exit(1)).at(-1)).toEqual({ type: 'exit', code: 1 });
    expect(node.expectedExitCount).toBe(1);
    expect(node.findings).toHaveLength(warnings);
  });

  it('is a usage error after 30 restarts of a member that never joins', () => {
    const { handle, restart } = create({ retriesJoin: true });
    const failToJoin = () => {
      handle(BOOT, { connects: [{ connection: 7, peer }] });
      handle({ type: 'close', socket: -1 }, exit(1));
      restart();
    };
    for (let count = 0; count < 30; count += 1) failToJoin();
    expect(failToJoin).toThrow('does not start');
  });
});

describe('a connection', () => {
  it('passes its bytes through its session', () => {
    const { relay, handle, requests } = serve({
      openSession: (client) => ({
        adaptInput: (bytes) => `${bytes} from ${client}`,
        adaptOutput: (bytes) => `${bytes}!`,
      }),
    });
    expect(handle(DATA, output(0, 'pong', true))).toEqual([
      { type: 'send', socket: 1, bytes: 'pong!' },
      { type: 'close', socket: 1 },
    ]);
    expect(requests).toMatchObject([{ operation: 'send', bytes: 'ping from 10.0.0.9', monotonicMicros: 2 }]);
    expect(relay.moments.occurrences).toMatchObject([{ name: 'server/answers' }]);
  });

  it('does not reach a `waitsForClient` server until its first bytes arrive', () => {
    const { handle, requests } = serve({ waitsForClient: true });
    handle(DATA);
    expect(requests).toMatchObject([{ operation: 'open', bytes: '10.0.0.9 4000 80' }, { operation: 'send' }]);
  });

  it.each([
    [{ type: 'end' }, undefined],
    [{ type: 'close' }, undefined],
    [{ type: 'reset', code: 'ECONNRESET' }, 104],
    [{ type: 'reset', code: 'ETIMEDOUT' }, 110],
  ] as const)('passes on its %o', (ending, argument) => {
    const { handle, requests } = serve();
    handle({ ...ending, socket: 1 });
    expect(requests.map((request) => [request.operation, request.argument])).toEqual([['close', argument]]);
  });

  it('is reset if either side sends after the other one has closed it', () => {
    const { handle, requests } = serve();
    expect(handle(DATA, { resets: [0] })).toEqual([{ type: 'reset', socket: 1 }]);
    handle({ type: 'close', socket: 1 }, output(0, 'late'));
    expect(requests.at(-1)).toMatchObject({ operation: 'close', connection: 0, argument: 104 });
  });
});

it('passes on datagrams, lines and refused calls', () => {
  const lines: string[] = [];
  const { relay, handle, node } = serve({ onLine: (line) => lines.push(line) });
  const datagram = { type: 'datagram', port: 53, peer, bytes: 'a' } as const;
  const reply = { receives: [53], datagrams: [datagram], reported: 'one\ntwo\n', refusedCalls: ['chroot'] };
  expect(handle(datagram, reply)).toEqual([{ type: 'receive', port: 53 }, datagram]);
  expect(relay.moments.occurrences).toMatchObject([{ name: 'server/sends' }]);
  expect(lines).toEqual(['one', 'two']);
  expect(node.findings).toMatchObject([{ rule: 'process/no-refused-call', isWarning: true }]);
});

describe('timers', () => {
  it('wake the server and the protocol only when they are due', () => {
    const { handle, node, requests } = serve({ afterInput: (isTick) => (isTick ? 900 : undefined) });
    expect(handle(DATA, { wakeMicros: 1_000 })).toEqual([{ type: 'tick', delayMicros: 1_000 }]);
    node.nowMicros = 600;
    expect(handle(TICK)).toEqual([{ type: 'tick', delayMicros: 300 }]);
    node.nowMicros = 1_000;
    handle(TICK);
    expect(requests).toMatchObject([{ operation: 'send' }, { operation: 'tick', monotonicMicros: 1_000 }]);
  });

  it.each([
    [800, 100],
    [80_000, 500],
  ])('in a polling server that has been idle for %i µs fire %i µs late', (silenceMicros, delayMicros) => {
    const { handle, node, requests } = serve({ timerSlackMicros: 500 });
    node.nowMicros = 1_000;
    handle(DATA, { wakeMicros: 1_001 });
    node.nowMicros += silenceMicros;
    expect(handle(TICK, { wakeMicros: node.nowMicros })).toEqual([{ type: 'tick', delayMicros }]);
    handle(DATA);
    expect(requests.map(({ operation }) => operation)).toEqual(['send', 'tick', 'tick', 'send']);
  });
});

describe('the fault', () => {
  it('too-many-connections refuses a client without asking the server', () => {
    const { handle, node, requests } = serve({ refusal: 'full' });
    node.faults = [{ kind: 'too-many-connections' }];
    expect(handle({ ...ACCEPT, socket: 2 })).toEqual([
      { type: 'send', socket: 2, bytes: 'full' },
      { type: 'close', socket: 2 },
    ]);
    expect([requests, node.coverage]).toEqual([[], ['effect/too-many-connections']]);
  });

  it('terminated-sessions closes only the connections to the main port', () => {
    const { handle, requests } = serve();
    handle({ ...ACCEPT, socket: 2, port: 81 });
    handle({ type: 'terminate-sessions' });
    expect(requests).toMatchObject([{ operation: 'open' }, { operation: 'close', connection: 0 }]);
  });

  it.each([
    [true, ['effect/slow-commits']],
    [false, []],
  ])('slow-commits delays a sync, and counts if a client waits: %s', (isServing, coverage) => {
    const { handle, node, requests } = serve({ maxSyncMicros: 1, isServing: () => isServing });
    handle(DATA, { hasSynced: true });
    node.faults = [{ kind: 'slow-commits', extraMicros: 500 }];
    handle(DATA);
    expect(node.coverage).toEqual([]);
    handle(DATA, { hasSynced: true });
    expect([requests.map(({ syncMicros }) => syncMicros), node.coverage]).toEqual([[1, 501, 501], coverage]);
  });

  it('on a disk applies to syncs, and a power loss reaches the supervisor', () => {
    const { handle, node, requests } = serve({ maxSyncMicros: 1 });
    Object.assign(node.syncs, { drawLie: () => true, extraSyncMicros: 20, heldSyncMicros: 300 });
    handle(DATA);
    handle(DATA, { hasSynced: true });
    node.files!.losePower([
      { outcome: 0, sectors: [] },
      { outcome: 2, sectors: [false, true].map((isKept, at) => ({ offset: 512 * at, isKept })) },
    ]);
    expect(requests.slice(1)).toMatchObject([
      { syncMicros: 321, syncLies: true },
      { operation: 'lose-power', bytes: '0 01' },
    ]);
    expect(node.coverage).toEqual(['effect/sync-lies', 'effect/slow-disk']);
  });

  it('batched-inputs defers inputs until one tick', () => {
    const { handle, node, requests } = serve();
    node.faults = [{ kind: 'batched-inputs', maxMicros: SECOND }];
    const [tick] = handle(DATA);
    expect(node.coverage).toEqual([]);
    expect(handle(DATA)).toEqual([tick]);
    node.nowMicros = (tick as { delayMicros: number }).delayMicros;
    handle(TICK);
    expect(requests.map(({ isDeferred }) => isDeferred)).toEqual([true, true, undefined]);
    expect(node.coverage).toEqual(['effect/batched-inputs']);
  });

  it('stalled-threads counts each stall, and shows the long ones', () => {
    const { handle, node, requests } = serve();
    const stalls = { ppm: 5, maxMicros: SECOND };
    node.faults = [{ kind: 'stalled-threads', ...stalls }];
    handle(DATA, { stalls: [99_999, 100_000].map((micros) => ({ call: 'write', micros })) });
    expect(requests).toMatchObject([{ stalls }]);
    expect([node.coverage.length, node.notes]).toEqual([2, ['a thread stalls for 100ms before write()']]);
  });
});
