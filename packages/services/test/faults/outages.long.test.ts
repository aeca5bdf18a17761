import { describe, expect, it } from 'vitest';
import { defineScenario, eventually } from '@barksim/authoring';
import { callFromEventLoop, learnAndDraw, SECOND, type Fault, type Scenario } from '@barksim/sim-core';
import { firstViolatedWith, runsWith, violatedIn } from '../support/campaign.ts';
import { processOf, runPrograms } from '../support/run-programs.ts';

const outage: Fault = { kind: 'refused-connections', nodes: [0], at: SECOND, until: 2 * SECOND };
const server = `import net from 'node:net';
  let count = 0;
  net.createServer((socket) => socket.on('error', () => {}).end(String((count += 1)))).listen(80);
  net.createServer((socket) => socket.on('error', ({ code }) => console.log(code)).resume()).listen(81);`;

describe('a server that refuses connections', () => {
  it('keeps its in-memory state, and accepts connections again afterward', async () => {
    const client = `import net from 'node:net';
      const ask = () => net.connect(80, 'server')
        .on('data', (n) => console.log(String(n))).on('error', ({ code }) => console.log(code));
      for (const millis of [500, 1500, 2500]) setTimeout(ask, millis);`;
    const { output } = await runPrograms({ server, client }, { faults: [outage] });
    expect(output['client']).toEqual(['1', 'ECONNREFUSED', '2']);
  });

  it('with `closes`, accepts and immediately closes them without involving the program', async () => {
    const client = `import net from 'node:net';
      const ask = () => net.connect(80, 'server')
        .on('data', (n) => console.log(String(n))).on('end', () => console.log('end'));
      for (const millis of [500, 1500, 2500]) setTimeout(ask, millis);`;
    const { output } = await runPrograms({ server, client }, { faults: [{ ...outage, closes: true }] });
    expect(output['client']).toEqual(['1', 'end', 'end', '2', 'end']);
  });

  it('resets an idle connection at both ends', async () => {
    const client = `import net from 'node:net';
      net.connect(81, 'server').on('error', ({ code }) => console.log(code)).resume();`;
    const { output } = await runPrograms({ server, client }, { faults: [outage] });
    expect(output).toEqual({ server: ['ECONNRESET'], client: ['ECONNRESET'] });
  });

  it.each([
    ['report-exits', ['process/no-crash']],
    ['restart', []],
  ] as const)('makes a restarted process exit, which is subject to onError: %s', async (onError, expected) => {
    const client = `import net from 'node:net';
      setTimeout(() => net.connect(80, 'server').resume(), 100); setInterval(() => {}, 1000);`;
    const nodes = { server: processOf('server', server), client: processOf('client', client, { onError }) };
    const restart: Fault = { kind: 'kill', nodes: [1], at: SECOND, until: 1.1 * SECOND };
    const scenario = defineScenario({ name: 'start', nodes, faults: [outage, restart] });
    expect(violatedIn(await runsWith('refused-connections', scenario, 1))).toEqual(expected);
  });
});

describe('the default faults', () => {
  const subscribing = (attempts: string): Scenario =>
    defineScenario({
      name: 'subscriber',
      nodes: {
        feed: processOf('feed', server),
        worker: processOf(
          'worker',
          `import net from 'node:net';
          import { expose } from 'barksim/inside';
          let socket, failures = 0;
          function connect() {
            socket = net.connect(81, 'feed').resume().on('error', () => {}).on('connect', () => (failures = 0));
            socket.on('close', () => (failures += 1) <= ${attempts} && setTimeout(connect, 200));
            socket.write('subscribe\\n');
          }
          connect();
          setInterval(() => {}, 1000);
          expose('isConnected', () => socket.readyState === 'open');`,
        ),
      },
      checks: [eventually('it reconnects', ({ worker }) => worker.state.exposed['isConnected'] === true)],
    });

  it('catch a client that gives up after three attempts', async () => {
    expect(await firstViolatedWith('refused-connections', subscribing('3'))).toBe('it reconnects');
    expect(violatedIn(await runsWith('refused-connections', subscribing('Infinity'), 3))).toEqual([]);
  });

  it('include a short outage, a long one, and a startup during one within 36 seeds', async () => {
    const scenario = subscribing('3');
    const plans = await callFromEventLoop(() =>
      Array.from({ length: 36 }, (_, seed) => learnAndDraw(scenario, String(seed)).faults),
    );
    const outages = plans.filter((faults) => faults.some(({ kind }) => kind === 'refused-connections'));
    // Any run may also wait for a file operation that the profiling run didn't make.
    const kinds = outages.map((faults) => faults.flatMap((fault) => ('knownFileCalls' in fault ? [] : fault.kind)));
    expect(kinds).toEqual([['refused-connections'], ['refused-connections'], ['refused-connections', 'kill']]);
  });
});

it('outages hit three dependencies within 36 seeds, and later ones add dual-stack host names', async () => {
  const feed = processOf('feed', server);
  const client = processOf(
    'client',
    `import net from 'node:net'; for (const host of 'abc') net.connect(81, host).write('subscribe');`,
  );
  const scenario = defineScenario({ name: 'feeds', nodes: { a: feed, b: feed, c: feed, client } });
  const plans = await callFromEventLoop(() =>
    Array.from({ length: 100 }, (_, seed) => learnAndDraw(scenario, String(seed)).faults),
  );
  const refusing = (faults: readonly Fault[]) =>
    faults.flatMap((fault) => (fault.kind === 'refused-connections' ? fault.nodes : []));
  expect(new Set(plans.slice(0, 36).flatMap(refusing))).toEqual(new Set([0, 1, 2]));
  expect(
    plans
      .filter((faults) => refusing(faults).length > 0)
      .flat()
      .map(({ kind }) => kind),
  ).toContain('dual-stack');
});
