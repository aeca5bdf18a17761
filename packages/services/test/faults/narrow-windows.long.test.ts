/** The default faults find bugs with a window of about a millisecond. `docs/reference/faults.md` lists the seeds. */
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, learnAndDraw, runSeed, SECOND, type Fault, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { violatedIn } from '../support/campaign.ts';
import { processOf } from '../support/run-programs.ts';

const PRELUDE = `import fs from 'node:fs/promises'; import http from 'node:http'; import { once } from 'node:events';
  import { setTimeout as sleep } from 'node:timers/promises'; import { always } from 'barksim/inside';
  process.on('SIGTERM', () => {});`;

/** Faults only target the first node. */
function scenarioOf(programs: Readonly<Record<string, string>>, faults?: readonly Fault[]): Scenario {
  const nodes = Object.fromEntries(
    Object.entries(programs).map(([name, text]) => [name, processOf(name, PRELUDE + text)]),
  );
  return defineScenario({ name: 'windows', nodes, faults: faults ?? { on: Object.keys(programs).slice(0, 1) } });
}

async function violatedBy(seed: number, scenario: Scenario): Promise<string[]> {
  return violatedIn([await callFromEventLoop(() => runSeed(scenario, String(seed)))]);
}

/** Returns the first of these seeds that violates the property. */
async function findSeed(seeds: readonly number[], scenario: Scenario, property: string): Promise<number> {
  for (const seed of seeds) if ((await violatedBy(seed, scenario)).includes(property)) return seed;
  return expect.unreachable(`none of the seeds ${seeds.join(', ')} violates ${property}`);
}

/** Returns ten seeds that set up the same situation as `first`. That depends on a seed's number, not on its draws. */
const situation = (first: number): number[] => Array.from({ length: 10 }, (_, round) => first + 48 * round);

/** Returns the servers that a seed's plan crashes right after a reply. */
async function calleesIn(scenario: Scenario, seed: number): Promise<unknown[]> {
  const { faults } = await callFromEventLoop(() => learnAndDraw(scenario, String(seed)));
  return faults.flatMap((each) => (each.kind === 'call-fault' && each.callees) || []);
}

describe('a server that loses power right after its reply', () => {
  const storing = (sync: string) => ({
    store: `let file;
      while (file === undefined) file = await fs.open('log', 'a+').catch(() => {});
      http.createServer(async ({ method, url }, response) => {
        try {
          if (method === 'GET') return response.end(await fs.readFile('log'));
          await file.write(url + ';');
          ${sync} file.sync().catch(() => {});
          response.end();
        } catch { response.writeHead(503).end(); }
      }).listen(80);`,
    client: `const saved = [];
      const call = (method, path) => fetch('http://store' + path, { method, signal: AbortSignal.timeout(1000) });
      for (let id = 0; id < 20; id += 1) {
        await sleep(200);
        if ((await call('PUT', '/' + id).catch(() => {}))?.ok) saved.push('/' + id + ';');
      }
      const log = await call('GET', '/').then((reply) => (reply.ok ? reply.text() : undefined)).catch(() => {});
      always(log === undefined || saved.every((entry) => log.includes(entry)), 'nothing is lost');`,
  });
  const fault: Fault = { kind: 'call-fault', nodes: ['client'], action: 'crash-callee', at: 0, until: 5 * SECOND };

  it('loses a write if it did not await the sync', async () => {
    const scenario = scenarioOf(storing(''));
    const seeds: number[] = [];
    for (let seed = 0; seed < 300; seed += 1) if ((await calleesIn(scenario, seed)).length > 0) seeds.push(seed);
    const seed = await findSeed(seeds, scenario, 'nothing is lost');
    expect(await violatedBy(seed, scenarioOf(storing('await')))).toEqual([]);
  });

  it('must be a fault target, in a scenario that allows crashes', async () => {
    const { store, client } = storing('');
    const nodes = { store: processOf('store', PRELUDE + store), client: processOf('client', PRELUDE + client) };
    const calleesWith = async (faults: object) => {
      const scenario = defineScenario({ name: 'on', nodes, faults });
      const callees: unknown[] = [];
      for (let seed = 0; seed < 100; seed += 1) callees.push(...(await calleesIn(scenario, seed)));
      return [...new Set(callees)];
    };
    expect(await calleesWith({})).toEqual([0]);
    expect(await calleesWith({ on: ['client'] })).toEqual([]);
    expect(await calleesWith({ except: ['crash'] })).toEqual([]);
  });

  it('restarts when the fault ends', async () => {
    const scenario = scenarioOf(storing(''), [
      { ...fault, callees: ['store'], durationMicros: 9 * SECOND, until: 2 * SECOND },
    ]);
    expect(await violatedBy(0, scenario)).toEqual(['nothing is lost']);
  });

  it('must be listed in `callees`', async () => {
    await expect(violatedBy(0, scenarioOf(storing(''), [fault]))).rejects.toThrow(/\.action is .* requires `callees`/);
  });
});

it('a dead connection exposes a file left open by a partial upload', async () => {
  const uploading = (save: string): Scenario =>
    scenarioOf({
      app: `import { createWriteStream } from 'node:fs'; import { pipeline } from 'node:stream';
        http.createServer((request, response) => {
          const file = createWriteStream('.' + request.url).on('close', () => response.end());
          ${save};
        }).listen(80);`,
      client: `for (let id = 0; id < 20; id += 1) {
          await sleep(200);
          await fetch('http://app/' + id, { method: 'PUT', body: 'x'.repeat(5000) }).catch(() => {});
        }`,
    });
  const seed = await findSeed(situation(6), uploading('request.pipe(file)'), 'process/no-leak');
  expect(await violatedBy(seed, uploading('pipeline(request, file, () => {})'))).toEqual([]);
});

it('a slow sink holds up a piped download only if it exceeds the stream buffers', async () => {
  const downloading = (size: number): Scenario =>
    scenarioOf({
      app: `import { createWriteStream } from 'node:fs';
      for (let id = 0; id < 20; id += 1) {
        await sleep(200);
        const [body] = await once(http.get('http://files/' + id), 'response');
        body.pipe(createWriteStream('download'));
        await sleep(20);
        always(body.readableLength < body.readableHighWaterMark, 'a body never fills its buffer');
      }`,
      files: `http.createServer((_, response) => response.end('x'.repeat(${size}))).listen(80);`,
    });
  const seed = await findSeed(situation(27), downloading(200_000), 'a body never fills its buffer');
  expect(await violatedBy(seed, downloading(10_000))).toEqual([]);
});

it('a slow sink exposes a download that mistakes a close for an error while opening its file', async () => {
  const downloading = (isBroken: string): Scenario =>
    scenarioOf({
      app: `for (let id = 0; id < 20; id += 1) {
          await sleep(200);
          const [response] = await once(http.get('http://files/' + id), 'response');
          const { socket } = response;
          const file = await fs.open('download', 'w');
          always(!(${isBroken}), 'no whole download is dropped');
          for await (const chunk of response) await file.write(chunk);
          await file.close();
        }`,
      files: `http.createServer((_, response) => {
          response.write('head');
          setTimeout(() => response.end('tail'), 10);
        }).listen(80);`,
    });
  const seed = await findSeed(situation(27), downloading('!socket.readable'), 'no whole download is dropped');
  expect(await violatedBy(seed, downloading('!socket.readable && !response.complete'))).toEqual([]);
});

it('a stall exposes a scheduler that skips a run after an early timer', async () => {
  const scheduling = (second: string): Scenario =>
    scenarioOf({
      app: `const after = (millis) => millis - (millis % 2000) + 2000;
        let due = after(Date.now());
        let runs = 0;
        const first = due;
        (function check() {
          const now = Date.now();
          if (now >= due) {
            always(due === first + 2000 * runs, 'no run is skipped');
            [runs, due] = [runs + 1, due + 2000];
          } else due = after(${second});
          setTimeout(check, due - now);
        })();`,
    });
  const seed = await findSeed(situation(30), scheduling('Date.now()'), 'no run is skipped');
  expect(await violatedBy(seed, scheduling('now'))).toEqual([]);
});

it('a proxy without a backend exposes a client that treats an accepted connection as a success', async () => {
  const sending = (success: string): Scenario =>
    scenarioOf({
      mail: `(await import('node:net'))
        .createServer((socket) => socket.on('error', () => {}).resume().end('ok')).listen(25);`,
      app: `const { connect } = await import('node:net');
        for (let mails = 0; mails < 20; mails += 1) {
          await sleep(200);
          const socket = connect(25, 'mail').on('error', () => {}).resume();
          let isSent = false;
          socket.on('${success}', () => (isSent = true)).write('mail');
          await new Promise((resolve) => socket.on('close', resolve));
          always(!isSent || socket.bytesRead > 0, 'a sent mail has arrived');
        }`,
    });
  const seed = await findSeed(situation(45), sending('connect'), 'a sent mail has arrived');
  expect(await violatedBy(seed, sending('data'))).toEqual([]);
});
