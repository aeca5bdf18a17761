/** `linuxServer` and the relay, with `line-server.c` as the program. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import { nodeProcess } from '@barksim/services';
import {
  callFromEventLoop,
  learnAndDraw,
  ScenarioError,
  SECOND,
  targetsOf,
  type Fault,
  type Scenario,
} from '@barksim/sim-core';
import { SLOW } from '../../../../../testing/test-kit.ts';
import { linuxServer, type LinuxServerOptions } from '../../../src/index.ts';
import { ServerLink } from '../../../src/supervised/server-link.ts';
import { StandaloneServer } from '../../../src/supervised/standalone-server.ts';
import { SupervisedServer } from '../../../src/supervised/supervised-server.ts';
import { run, writeFiles } from '../../postgres/run-sql.ts';
import { testProgram } from './test-program.ts';

type Faults = NonNullable<ScenarioOptions<any, any>['faults']>;

const { command, compile } = testProgram('line-server');

/** `ask` sends its line after the greeting, and prints everything it receives. */
const PRELUDE = `
  import net from 'node:net';
  import { setTimeout as sleep } from 'node:timers/promises';
  const printSeconds = () => console.log('> ' + Math.floor((Date.now() - ${DEFAULT_START_MILLIS}) / 1000));
  const ask = (line, host = 'server1', port = 7000) => new Promise((resolve) => {
    let text = '';
    const socket = net.connect(port, host).once('data', () => socket.write(line));
    socket.on('data', (bytes) => (text += bytes)).on('error', ({ code }) => (text ||= code));
    socket.on('close', () => resolve(console.log('> ' + text)));
  });
`;

function scenarioOf(code: string, options: Partial<LinuxServerOptions> = {}, faults: Faults = []): Scenario {
  const server = linuxServer({ command, args: ['7000', '7001'], port: 7000, ...options });
  const file = path.join(writeFiles({ 'client.mjs': PRELUDE + code }), 'client.mjs');
  const client = nodeProcess(file, { waitFor: ['server1:7000', 'server2:7000'] });
  return defineScenario<any>({ name: 'test/linux', nodes: { server: [2, server], client }, faults, duration: '10s' });
}

async function printedBy(...args: Parameters<typeof scenarioOf>): Promise<readonly string[]> {
  const { report, printed } = await run(scenarioOf(...args));
  expect(report.violations).toEqual([]);
  return printed;
}

it('reports a program that is not installed', () => {
  expect(() => scenarioOf('', { command: 'no-such-server' }).prepare!()).toThrow("needs the program 'no-such-server'");
});

it.each<Faults>([
  { kinds: [{ kind: 'stalled-disk', nodes: ['server2'], at: 0 }] },
  { draw: () => [{ kind: 'wipe-disk', nodes: [0], at: 0 }] },
  { kinds: ['crash', 'sync-fails'], on: ['server'] },
])('refuses faults that cannot reach the server: %j', (faults) => {
  expect(() => learnAndDraw(scenarioOf('', {}, faults), '1')).toThrow(/cannot simulate the fault '.*' for server/);
});

describe('a Linux program', SLOW, () => {
  beforeEach(compile);

  it('is shut down after many other scenarios have run, and restarts if needed', async () => {
    const close = vi.spyOn(SupervisedServer.prototype, 'close');
    onTestFinished(() => close.mockRestore());
    for (const NUMBER of '012345670') await printedBy('', { env: { NUMBER } });
    expect(close.mock.calls.length).toBeGreaterThanOrEqual(4);
  });

  it('greets clients on all its ports once it has booted', async () => {
    const code = `printSeconds();
      for (const port of [7000, 7001, 7002]) await ask('hello', 'server2', port);`;
    expect(await printedBy(code)).toEqual(['1', 'server2:', 'server2:', 'ECONNREFUSED']);
  });

  it("receives its node's files and variables", async () => {
    const code = "await ask('read /data/conf/peers'); await ask('env INDEX', 'server2')";
    const printed = await printedBy(code, {
      files: ({ peers }) => ({ 'conf/peers': peers.join() }),
      env: ({ index }) => ({ INDEX: String(index) }),
    });
    expect(printed).toEqual(['server1:server1,server2', 'server2:1']);
  });

  it('connects to other nodes by name', async () => {
    const code = "for (const to of ['server2 7001', 'server2 7002', 'example.com 80']) await ask('visit ' + to)";
    expect(await printedBy(code)).toEqual(['server1:server2:', 'server1:Connection refused', 'server1:unknown']);
  });

  it('waits for a peer that is paused', async () => {
    const code = "await sleep(2000); await ask('visit server2 7000'); printSeconds()";
    const pause: Fault = { kind: 'pause', nodes: [1], at: 2 * SECOND, until: 6 * SECOND };
    expect(await printedBy(code, {}, [pause])).toEqual(['server1:server2:', '6']);
  });

  it('fails the run if it exits with an error, and the server recordings replay that', async () => {
    const scenario = scenarioOf("await ask('visit server2 7000'); await ask('exit 3')");
    const { violations, plan, serverRecordings, fingerprint } = (await run(scenario)).report;
    expect(violations[0]!.seen).toMatch(/server1 exits with code 3.*giving up/s);
    const { report } = await run(scenario, '1', { plan: { ...plan, serverRecordings: serverRecordings! } });
    expect([report.fingerprint, report.hasLeftRecordings]).toEqual([fingerprint, undefined]);
  });

  it('causes a usage error with a suggested fix if it exits or crashes on startup', async () => {
    const errorWith = (args: string[]) => printedBy('', { args }).catch(String);
    expect(await errorWith([])).toMatch(/^ScenarioError: .*line-server does not start.*giving up/s);
    expect(await errorWith(['7000', '7000'])).toMatch(/^ScenarioError: .*does not start: .* code 134.* another build/);
  });

  it('receives dynamic linker variables, which do not affect the supervisor', async () => {
    // With this variable, a program only lists its libraries.
    const error = await printedBy('', { env: { LD_TRACE_LOADED_OBJECTS: '1' } }).catch(String);
    expect(error).toMatch(/line-server does not start: it exits with code 0.*libc\.so/s);
  });

  it('causes a usage error if it fails to start outside a run, even after it starts listening', () => {
    const installation = { name: 'It', major: 0, binary: '/bin/sh', identity: '' };
    const args = ['-c', '"$0" 7000 & sleep 2; exit 1', command];
    const server = new StandaloneServer({ launch: { installation, args, port: 7000 }, image: new Map() });
    onTestFinished(() => server.close());
    expect(() => server.waitUntil(() => false, 'is silent')).toThrow(ScenarioError);
  });

  it('gets a warning if it continues after a call that the supervisor refuses', async () => {
    const { report } = await run(scenarioOf("await ask('unsupported')"));
    const title = 'process/no-refused-call: server makes a system call that barksim refuses: chroot';
    expect(report).toMatchObject({ violations: [], remarks: [{ kind: 'warning', title }] });
  });

  it('fails the run if it crashes after a call that the supervisor refuses', async () => {
    const { report } = await run(scenarioOf("await ask('unsupported'); await ask('exit 1')"));
    expect(report).toMatchObject({ violations: [{ property: 'process/no-crash' }], remarks: [{ kind: 'warning' }] });
  });

  it('sends and receives datagrams, which a partition drops, and replays them from its recording', async () => {
    const code = `await ask('echo 7000', 'server2'); await ask('ping server2 7000');
      await sleep(3000); await ask('ping server2 7000')`;
    const scenario = scenarioOf(code, {}, [{ kind: 'partition', groups: [[0], [1]], at: 3 * SECOND }]);
    const { report, printed } = await run(scenario, '1', { savesServerRecordings: true });
    expect(printed).toEqual(['server2:', 'server1:ping', 'server1:']);
    const again = await run(scenario, '1', { plan: { ...report.plan, serverRecordings: report.serverRecordings! } });
    expect([again.printed, again.report.hasLeftRecordings]).toEqual([printed, undefined]);
  });

  it('starts its nodes one after the other with `stagger`', async () => {
    expect(await printedBy('printSeconds()', { stagger: '3s' })).toEqual(['4']);
  });

  it('causes a usage error if it listens only on 127.0.0.1', async () => {
    await expect(printedBy('', { env: { ADDRESS: '127.0.0.1' } })).rejects.toThrow(/127.0.0.1:7000.* 0.0.0.0/);
  });

  describe('that exits because it cannot join a slower peer', () => {
    const JOIN = 'true < /dev/tcp/server1/7000';
    const joining = (script: string): Partial<LinuxServerOptions> => ({
      command: 'bash',
      args: ({ index }) => ['-ec', index === 0 ? 'sleep 2; "$0" 7000' : script, command],
    });

    it.each([
      ['before it listens', `${JOIN}; "$0" 7000`],
      ['after it has begun to listen', `"$0" 7000 & sleep 1.5; ${JOIN}; wait`],
    ])('restarts if it exits %s', async (_when, script) => {
      expect(await printedBy("await sleep(3000); await ask('hello', 'server2')", joining(script))).toEqual([
        'server2:',
      ]);
    });

    it('refuses connections until it restarts', async () => {
      const script = '"$0" 7000 & sleep 4; mkdir once && true < /dev/tcp/server1/7002; wait';
      const code = `await sleep(${DEFAULT_START_MILLIS + 4500} - Date.now()); await ask('hello', 'server2')`;
      expect(await printedBy(code, joining(script))).toEqual(['ECONNREFUSED']);
    });

    it('gets a warning if no connection was refused, and no retry after a fatal signal', async () => {
      const endingOnce = (end: string) => joining(`sleep 4; ${JOIN}; mkdir once && ${end}; "$0" 7000`);
      const { report } = await run(scenarioOf('', endingOnce('exit 2')));
      expect(report.remarks).toMatchObject([{ title: expect.stringContaining('code 2 while its peers start') }]);
      await expect(printedBy('', endingOnce('kill -SEGV $$'))).rejects.toThrow('exits with code 139');
    });

    it('counts as crashed if it has already served a client', async () => {
      const { report } = await run(scenarioOf("await ask('visit server2 7002'); await ask('exit 1')"));
      expect(report.violations).toMatchObject([{ property: 'process/no-crash' }]);
    });
  });

  it('does not pass if it never listens on its port, but may be rebooting when the run ends', async () => {
    const restart: Fault = { kind: 'crash', nodes: [0], at: 9.5 * SECOND, until: 9.5 * SECOND + 1 };
    const gapsAt = async (port: number): Promise<string> => {
      const scenario = scenarioOf("await ask('hello')", { port }, [restart]);
      const { report } = await run(scenario);
      return JSON.stringify(
        scenario.extension!.obligations!.ofFirstRun.flatMap((find) => find(report, () => report, scenario)),
      );
    };
    expect(await gapsAt(7002)).toMatch(
      /server1 and server2 never listened on port 7002. server2 listens on 7000, 7001/,
    );
    expect(await gapsAt(7000)).not.toContain('never listened');
  });

  it('invalidates its server recordings if a project script changes, but not if it only moves', async () => {
    const [first, second] = ['line-server.c', 'test-program.ts'].map((name) => path.join(import.meta.dirname, name));
    const define = (script: string): Scenario =>
      scenarioOf("await ask('exit 3')", { command: 'sh', args: ['-c', '"$0" 7000', command, script] });
    const { plan, serverRecordings } = (await run(define(first!))).report;
    const replay = async (script: string) =>
      (await run(define(script), '1', { plan: { ...plan, serverRecordings: serverRecordings! } })).report;
    expect((await replay(`${import.meta.dirname}/../linux/line-server.c`)).hasLeftRecordings).toBeUndefined();
    expect((await replay(second!)).hasLeftRecordings).toBe(true);
  });

  it.each<Faults>(['all', { kinds: ['crash', 'stalled-disk', 'slow-disk'] }])(
    'gets only the faults that it supports: %j',
    async (faults) => {
      const scenario = scenarioOf('', {}, faults);
      const plans = await callFromEventLoop(() =>
        Array.from({ length: 100 }, (_, seed) => learnAndDraw(scenario, String(seed))),
      );
      const ofServer = plans.flatMap((plan) => plan.faults).filter((fault) => targetsOf(fault).includes(0));
      const kinds = new Set(ofServer.map(({ kind }) => kind));
      expect([kinds.has('slow-disk'), kinds.has('stalled-disk')]).toEqual([true, false]);
    },
  );

  it('writes identical call traces in identical runs with BARKSIM_TRACE_CALLS', async () => {
    const folder = path.join(path.dirname(command), 'calls');
    vi.stubEnv('BARKSIM_TRACE_CALLS', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const scenario = scenarioOf("await ask('read /data/traced')", { files: { traced: 'text' } });
    await run(scenario);
    await run(scenario);
    const names = fs.readdirSync(folder).filter((name) => name.startsWith('server1-'));
    const [first, second] = names.map((name) => fs.readFileSync(path.join(folder, name), 'utf8'));
    expect(first).toContain('/data/traced');
    expect(second).toBe(first);
  });

  describe('has its output checked', () => {
    const agree = { 'one leader': /leads (?<key>\d+)/g, 'one command': /applies (?<key>\d+) (?<value>\w+)/ };
    const runScripts = async (...scripts: string[]) => {
      const args: LinuxServerOptions['args'] = ({ index }) => ['-c', `${scripts[index] ?? ':'}; "$0" 7000`, command];
      return (await run(scenarioOf('', { command: 'sh', args, agree }))).report;
    };
    const asserting = (fields: object): string => {
      const usual = { message: 'it', assert_type: 'always', hit: true, must_hit: true, condition: false };
      return `echo '${JSON.stringify({ antithesis_assert: { ...usual, ...fields } })}' >> $ANTITHESIS_SDK_LOCAL_OUTPUT`;
    };

    it.each([
      [
        String.raw`printf 'leads \033[1m1\n'`,
        'sleep 1; echo leads 1',
        'server2 prints "leads 1", but server1 printed "leads 1"',
      ],
      ['echo applies 1 a; printf "%070000d\\n" 0', 'sleep 1; echo applies 1 b', 'server2 prints "applies 1 b"'],
      [asserting({ location: { file: '/src/log.go', begin_line: 7 } }), ':', 'server1 fails it at log.go:7'],
      [asserting({ assert_type: 'reachability', must_hit: false }), ':', 'server1 reaches it'],
    ])('and fails: %#', async (first, second, seen) => {
      expect((await runScripts(first, second)).violations).toMatchObject([{ seen: expect.stringContaining(seen) }]);
    });

    it('and counts the checks, including those that never run', async () => {
      const reports = [{ hit: false }, { assert_type: 'sometimes' }, { assert_type: 'reachability', condition: true }];
      const report = await runScripts(
        'echo leads 1; echo leads 1',
        `echo leads 2; ${reports.map(asserting).join('; ')}`,
      );
      const checks = { 'one leader': 3, 'one command': 0, it: 0 };
      expect(report).toMatchObject({ violations: [], tested: { checks }, coverage: { it: 1 } });
    });
  });

  it('prints whole lines', async () => {
    const args = ['-c', 'printf "> half"; sleep 1; echo way; "$0" 7000', command];
    expect((await run(scenarioOf('', { command: 'sh', args }))).printed).toEqual(['halfway', 'halfway']);
  });

  it("prints to its node's output, including when replayed from its server recording", async () => {
    const scenario = scenarioOf("await ask('print a b'); await ask('print c d')");
    const { report, printed } = await run(scenario, '1', { savesServerRecordings: true });
    expect(printed).toEqual(['a', 'b', 'server1:', 'c', 'd', 'server1:']);
    expect(
      (await run(scenario, '1', { plan: { ...report.plan, serverRecordings: report.serverRecordings! } })).printed,
    ).toEqual(printed);
  });

  it('causes a harness error that shows where two runs differ', async () => {
    const file = path.join(path.dirname(command), 'changing');
    const scenario = scenarioOf(`await ask('read ${file}')`);
    fs.writeFileSync(file, 'first');
    await run(scenario);
    fs.writeFileSync(file, 'second');
    await expect(run(scenario)).rejects.toThrow(
      /not deterministic: it replies differently to "read .*" \(at 1\.\d+s\) in two identical runs of server1/,
    );
  });

  it('causes a harness error that shows where it spins', () => {
    const installation = { name: 'It', major: 0, binary: command, identity: '' };
    const server = new SupervisedServer({ installation, args: ['7000'], port: 7000 }, new Map(), ['--max-busy', '300']);
    onTestFinished(() => server.close());
    const link = new ServerLink({
      exchange: (request) => server.exchange(request),
      readClock: () => ({ monotonicMicros: 0, wallMicros: 0, syncMicros: 0 }),
      identity: { name: 'server', addresses: { server: '10.0.0.1' } },
      port: 7000,
    });
    link.boot(0);
    link.runUntil(() => link.isListening, 2 * SECOND);
    const connection = link.connect({ onData() {}, onClose() {} });
    expect(() => link.send(connection, 'spin')).toThrow(
      /^It is still busy .* with "spin" as its last input: .*line-server/,
    );
  });
});
