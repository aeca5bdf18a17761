import { describe, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, MILLISECOND, runSeed, SECOND, type CallFault } from '@barksim/sim-core';
import { searchSeeds, SLOW } from '../../../../testing/test-kit.ts';
import { processOf, runPrograms } from '../support/run-programs.ts';

const server = `
  import http from 'node:http';
  http.createServer((request, response) => {
    console.log(request.url, Math.round(performance.now() / 100) * 100);
    response.end('0123456789');
  }).listen(80);`;

/** Makes one request after the given time. */
const clientAfter = (millis: number, path: string): string => `
  await new Promise((resolve) => setTimeout(resolve, ${millis}));
  const outcome = await fetch('http://server${path}', { method: 'POST', signal: AbortSignal.timeout(1000) })
    .then(async (response) => response.status + ' ' + (await response.text().catch(() => 'cut')))
    .catch((error) => error.cause?.code ?? error.name);
  console.log(outcome, Math.round(performance.now() / 100) * 100);`;

type CallTarget = Omit<CallFault, 'kind' | 'at' | 'nodes'>;

async function run(
  programs: Readonly<Record<string, string>>,
  target: CallTarget,
  seed = '1',
): Promise<Record<string, string[]>> {
  const fault = { kind: 'call-fault', nodes: [0], at: 0, until: 5 * SECOND, ...target } as const;
  const { output, report } = await runPrograms(programs, { faults: [fault], durationMicros: 6 * SECOND, seed });
  expect(report.violations).toEqual([]);
  const isOwn = (line: string): boolean => !/^(?:gets|sends|pauses|is killed|loses power|runs out) /.test(line);
  return Object.fromEntries(Object.entries(output).map(([name, lines]) => [name, lines.filter(isOwn)]));
}

describe('a fault that targets a request', () => {
  const call = 'POST server/pay/*';
  const client = clientAfter(100, '/pay/7?fast=1');
  const served = ['/pay/7?fast=1 100'];

  it.each([
    ['fail', ['ECONNRESET 100'], []],
    ['lose-reply', ['ECONNRESET 100'], served],
    ['delay', ['TimeoutError 1100'], ['/pay/7?fast=1 2100']],
    ['delay-reply', ['TimeoutError 1100'], served],
  ] as const)('%s', async (action, ofClient, ofServer) => {
    const staying = `${client}; setTimeout(() => {}, 9000);`;
    const output = await run({ client: staying, server }, { call, action, durationMicros: 2 * SECOND });
    expect(output).toEqual({ client: ofClient, server: ofServer });
  });

  it('cut-reply', async () => {
    // The cut is random, so in some runs the client doesn't even see the status.
    const output = await searchSeeds(
      (seed) => run({ client, server }, { call, action: 'cut-reply' }, seed),
      (each) => each['client']![0] !== 'ECONNRESET 100',
    );
    expect(output).toEqual({ client: ['200 cut 100'], server: served });
  });

  it.each([
    [503, 'no healthy upstream'],
    [429, 'rate limit exceeded'],
  ])('responds with %d instead of forwarding it to the server', async (code, body) => {
    const output = await run({ client, server }, { call, action: 'answer', code });
    expect(output).toEqual({ client: [`${code} ${body} 100`], server: [] });
  });

  it('aborts a request while the server handles it', async () => {
    const slow = `import http from 'node:http';
      http.createServer((_, response) => response.on('close', () => console.log(response.writableEnded))).listen(80);`;
    const output = await run({ client, server: slow }, { call, action: 'abort', durationMicros: 200 * MILLISECOND });
    expect(output).toEqual({ client: ['ECONNRESET 300'], server: ['false'] });
  });

  it('kills the caller before it sees the reply', async () => {
    const output = await run({ client, server }, { call, action: 'kill', durationMicros: SECOND });
    expect(output['server']).toHaveLength(2);
    expect(output['client']).toHaveLength(1);
  });

  it('pauses the caller after the reply', async () => {
    const later = `${client}; setTimeout(() => console.log(Math.round(performance.now() / 100) * 100), 10);`;
    const output = await run({ client: later, server }, { call, action: 'pause', durationMicros: 500 * MILLISECOND });
    expect(output['client']!.at(-1)).toBe('600');
  });

  it('holds the request until another client makes the same kind of call', async () => {
    const other = clientAfter(700, '/pay/8');
    const output = await run({ client, other, server }, { call, action: 'hold', durationMicros: 4 * SECOND });
    expect(output['server']!.toSorted()).toEqual(['/pay/7?fast=1 700', '/pay/8 700']);
  });

  it('does not affect other kinds of calls', async () => {
    const output = await run({ client, server }, { call: 'POST server/refund/*', action: 'fail' });
    expect(output['client']).toEqual(['200 0123456789 100']);
  });
});

describe('a fault that targets a file operation', () => {
  const writer = `
    import fs from 'node:fs';
    if (fs.existsSync('state')) console.log(JSON.stringify(fs.readFileSync('state', 'utf8')));
    else {
      fs.writeFileSync('state', 'old');
      setTimeout(() => { try { fs.writeFileSync('state', 'new'); } catch (error) { console.log(error.code); } }, 100);
      setTimeout(() => {}, 9000);
    }`;

  it.each([
    ['open state', 'kill', ['""']],
    ['write state', 'kill', ['"new"']],
    ['write state', 'fail', ['EIO']],
  ] as const)('%s: %s', async (call, action, expected) => {
    expect(await run({ writer }, { call, action })).toEqual({ writer: expected });
  });

  it.each([
    [64, ['o'.repeat(64)]],
    [9_000, ['o'.repeat(9_000), 'n'.repeat(4_096) + 'o'.repeat(4_904), 'n'.repeat(8_192) + 'o'.repeat(808)]],
  ])('cuts an overwrite of %d bytes only at the end of a block', async (bytes, possible) => {
    const overwriter = `
      import fs from 'node:fs';
      fs.writeFileSync('page', 'o'.repeat(${bytes}));
      setTimeout(() => {
        try { fs.writeFileSync('page', 'n'.repeat(${bytes}), { flag: 'r+' }); } catch {}
        console.log(fs.readFileSync('page', 'utf8'));
      }, 100);`;
    const output = await run({ overwriter }, { call: 'write page', action: 'cut-write' });
    expect(possible).toContain(output['overwriter']![0]);
  });

  it('restarts a server that shuts down cleanly after the error', async () => {
    const closer = `
      import fs from 'node:fs';
      import net from 'node:net';
      const server = net.createServer().listen(80, () => console.log('listens'));
      setTimeout(() => { try { fs.writeFileSync('state', 'new'); } catch { server.close(); } }, 100);`;
    expect(await run({ closer }, { call: 'write state', action: 'fail' })).toEqual({ closer: ['listens', 'listens'] });
  });

  it('kills the process before it can reply', async () => {
    const saver = `
      import fs from 'node:fs';
      import net from 'node:net';
      net.createServer((socket) => socket.on('data', () => {
        fs.writeFileSync('state', 'new');
        socket.write('ok');
      })).listen(80);`;
    const asker = `
      import net from 'node:net';
      setTimeout(() => net.connect(80, 'saver').on('error', () => {}).on('data', (reply) => console.log(String(reply)))
        .on('close', () => console.log('closed')).write('save'), 100);`;
    const output = await run({ saver, asker }, { call: 'write state', action: 'kill' });
    expect(output['asker']).toEqual(['closed']);
  });

  it('knows an open file by its new name after a rename', async () => {
    const renamer = `
      import fs from 'node:fs';
      const descriptor = fs.openSync('next', 'w');
      fs.renameSync('next', 'log');
      setTimeout(() => {
        try { fs.writeSync(descriptor, 'a'); } catch (error) { console.log(error.code); }
      }, 100);`;
    expect(await run({ renamer }, { call: 'write log', action: 'fail' })).toEqual({ renamer: ['EIO'] });
  });

  it('only fails a mkdir that has a directory to create', async () => {
    const maker = `
      import fs from 'node:fs';
      fs.mkdirSync('logs');
      setTimeout(() => {
        fs.mkdirSync('logs', { recursive: true });
        fs.rmdirSync('logs');
        try { fs.mkdirSync('logs', { recursive: true }); } catch (error) { console.log(error.code); }
      }, 100);`;
    expect(await run({ maker }, { call: 'mkdir logs', action: 'fail' })).toEqual({ maker: ['EIO'] });
  });

  it('loses the data of a failed sync, so that a restarted program no longer reads it', async () => {
    const retrier = `
      import fs from 'node:fs';
      if (fs.existsSync('log')) console.log(fs.readFileSync('log', 'utf8'));
      else {
        fs.writeFileSync('log', 'saved', { flush: true });
        setTimeout(() => {
          const log = fs.openSync('log', 'a');
          fs.writeSync(log, ' lost');
          try { fs.fsyncSync(log); } catch (error) { console.log(error.code); fs.fsyncSync(log); }
          console.log(fs.readFileSync('log', 'utf8'));
          process.exit(1);
        }, 100);
      }`;
    const fault = { kind: 'call-fault', nodes: [0], at: 1, until: SECOND, call: 'fsync log', action: 'fail' } as const;
    const { output } = await runPrograms({ retrier }, { faults: [fault], durationMicros: 3 * SECOND });
    expect(output['retrier']!.slice(-3)).toEqual(['EIO', 'saved lost', 'saved']);
  });

  it.each([
    ['write log', 'throw error', []],
    ['write log', 'process.exit(1)', []],
    ['write other', '', ['process/no-crash']],
  ])('allows the process to stop on purpose, but only after a disk error (%s, %s)', async (call, handler, expected) => {
    const main = `
      import fs from 'node:fs';
      if (!fs.existsSync('log')) setTimeout(() => {
        try { fs.writeFileSync('log', 'x'); } catch (error) { ${handler}; }
        throw new Error('a bug');
      }, 100);`;
    const fault = { kind: 'call-fault', nodes: [0], at: 1, until: SECOND, call, action: 'fail' } as const;
    const { report } = await runPrograms({ main }, { faults: [fault], durationMicros: 3 * SECOND });
    expect(report.violations.map(({ property }) => property)).toEqual(expected);
  });

  it('allows the process to stop after an error from a failing disk too', async () => {
    const main = `
      import fs from 'node:fs';
      setTimeout(() => fs.writeFileSync('log', 'x', { flush: true }), 100);`;
    const fault = { kind: 'sync-fails', nodes: [0], ppm: 1_000_000, at: 1, until: SECOND } as const;
    const { report } = await runPrograms({ main }, { faults: [fault], durationMicros: 3 * SECOND });
    expect(report).toMatchObject({ violations: [], coverage: { 'node/exited': expect.any(Number) } });
  });

  it('leaves a partial write in the file, and lets later writes succeed', async () => {
    const appender = `
      import fs from 'node:fs';
      setTimeout(() => {
        try { fs.appendFileSync('log', 'aaaa'); } catch (error) { console.log(error.code); }
        fs.appendFileSync('log', 'b');
        console.log(fs.readFileSync('log', 'utf8'));
      }, 100);`;
    expect(await run({ appender }, { call: 'write log', action: 'cut-write' })).toEqual({
      appender: ['ENOSPC', expect.stringMatching(/^a{1,3}b$/)],
    });
  });
});

it('uses a dedicated run to delay many calls, without exceeding their timeouts', SLOW, async () => {
  const worker = `
    import { always } from 'barksim/inside';
    setInterval(() => {
      const controller = new AbortController();
      const timeout = setTimeout(() => controller.abort(), 300);
      fetch('http://server/', controller)
        .catch(() => always(false, 'no call fails')).finally(() => clearTimeout(timeout));
    }, 200);`;
  const nodes = { server: processOf('server', server), worker: processOf('worker', worker) };
  const scenario = defineScenario({ name: 'slow', nodes });
  // Seed 9 sets up this situation, and so does every 48th after it.
  const { plan, violations } = await searchSeeds(
    (round) => callFromEventLoop(() => runSeed(scenario, String(9 + 48 * Number(round)))),
    ({ affectedCalls, verdict }) => affectedCalls.length > 3 || verdict === 'violation',
  );
  const faults = plan.faults.filter((fault) => fault.kind !== 'dual-stack' && !('knownFileCalls' in fault));
  expect(faults.every((fault) => fault.kind === 'call-fault' && fault.action.startsWith('delay'))).toBe(true);
  expect(violations).toEqual([]);
});
