/** Keepalive, host names with multiple addresses, and the file descriptor limit. */
import { describe, expect, it } from 'vitest';
import { SECOND, type Fault } from '@barksim/sim-core';
import { processOf, runPrograms } from '../support/run-programs.ts';

const SERVER = `import net from 'node:net'; net.createServer((socket) => socket.on('error', () => {})).listen(80);`;

describe('an idle connection', () => {
  async function outcomeOf(keepAlive: boolean, fault: Fault): Promise<readonly string[]> {
    const client = `
      import net from 'node:net';
      net.connect({ host: 'server', port: 80, keepAlive: ${keepAlive}, keepAliveInitialDelay: 5000 })
        .on('error', ({ code }) => console.log(code, 'after', Math.round(process.uptime()), 's'));
    `;
    const { output } = await runPrograms({ server: SERVER, client }, { faults: [fault], durationMicros: 40 * SECOND });
    return output['client']!;
  }
  const during = (seconds: number) => ({ nodes: [0], at: SECOND, until: seconds * SECOND });

  it('detects a restarted peer with a keepalive probe', async () => {
    expect(await outcomeOf(true, { kind: 'crash', ...during(2) })).toEqual(['ECONNRESET after 5 s']);
  });

  it('times out after ten unanswered probes', async () => {
    expect(await outcomeOf(true, { kind: 'crash', ...during(30) })).toEqual(['ETIMEDOUT after 15 s']);
  });

  it('stays open while its peer is paused', async () => {
    expect(await outcomeOf(true, { kind: 'pause', ...during(30) })).toEqual([]);
  });

  it('notices nothing without keepalive', async () => {
    expect(await outcomeOf(false, { kind: 'crash', ...during(2) })).toEqual([]);
  });
});

it("resolves a group's name to all its addresses, and connects to the one that works", async () => {
  const client = `
    import dns from 'node:dns/promises';
    import { once } from 'node:events';
    import net from 'node:net';
    await new Promise((resolve) => setTimeout(resolve, 100));
    console.log((await dns.resolve4('api')).sort().join(), (await dns.lookup('api', { all: true })).length);
    const [reached, tried] = [new Set(), new Set()];
    for (let round = 0; round < 12; round += 1) {
      const socket = net.connect(80, 'api');
      await once(socket, 'connect');
      reached.add(socket.remoteAddress);
      tried.add(socket.autoSelectFamilyAttemptedAddresses.length);
    }
    console.log([...reached].join(), [...tried].sort().join());
  `;
  const { output } = await runPrograms(
    { down: SERVER, closed: 'setInterval(() => {}, 1000);', up: SERVER, client },
    { groups: { api: [0, 1, 2] }, faults: [{ kind: 'crash', nodes: [0], at: 1_000, until: 9 * SECOND }] },
  );
  expect(output['client']).toEqual(['10.0.0.1,10.0.0.2,10.0.0.3 3', '10.0.0.3 1,2,3']);
});

it('counts files and sockets against one limit', async () => {
  const main = `
    import { once } from 'node:events';
    import fs from 'node:fs';
    import net from 'node:net';
    const server = net.createServer(() => console.log('accepted')).listen(80);
    const files = [];
    try {
      for (;;) files.push(fs.openSync('file', 'w'));
    } catch ({ code }) {
      console.log(code, files.length);
    }
    console.log((await once(net.connect(80), 'error'))[0].code);
    fs.closeSync(files.pop());
    await once(net.connect(80).resume(), 'close');
    fs.closeSync(files.pop());
    net.connect(80);
  `;
  const { output } = await runPrograms({ main }, { maxDescriptors: 24 });
  expect(output['main']).toEqual(['EMFILE 3', 'EMFILE', 'accepted']);
  expect(() => processOf('main', '', { maxDescriptors: 3 })).toThrow('is 3; expected an integer >= 21');
});
