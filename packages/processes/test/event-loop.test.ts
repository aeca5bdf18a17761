/** Event orderings that vary with the seed. `like-node/event-loop` covers those that must not vary. */
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import { SLOW } from '../../../testing/test-kit.ts';
import { runPrograms } from './support/run-programs.ts';

/** Returns the lines that `main` prints across 16 seeds. */
async function linesOfSeeds(...[programs, options]: Parameters<typeof runPrograms>): Promise<string[]> {
  const lines = new Set<string>();
  for (let seed = 0; seed < 16; seed += 1) {
    const { output } = await runPrograms(programs, { ...options, seed: String(seed) });
    for (const line of output['main']!) lines.add(line);
  }
  return [...lines].sort();
}

describe('the seed decides', () => {
  it.each([
    ['setImmediate(done)', 'setTimeout(done, 0)'],
    ['setImmediate(done)', `fs.stat('.', done)`],
    [`crypto.pbkdf2('a', 'b', 1, 8, 'sha1', done)`, `zlib.gzip('a', done)`],
  ])('whether %s or %s calls back first', SLOW, async (first, second) => {
    const main = `
      import crypto from 'node:crypto'; import fs from 'node:fs'; import zlib from 'node:zlib';
      for (let count = 0; count < 10; count += 1) {
        const order = [];
        await new Promise((resolve) => setImmediate(resolve));
        const starts = [(done) => ${first}, (done) => ${second}];
        await Promise.all(starts.map((start, at) => new Promise((resolve) => start(() => resolve(order.push(at))))));
        console.log(order.join());
      }`;
    expect(await linesOfSeeds({ main })).toEqual(['0,1', '1,0']);
  });

  it('whether a timer fires a millisecond early or a little late', SLOW, async () => {
    const main = `
      for (let count = 0; count < 100; count += 1) {
        const start = Date.now();
        await new Promise((resolve) => setTimeout(resolve, 5));
        console.log(Date.now() - start);
      }`;
    expect(await linesOfSeeds({ main })).toEqual(['4', '5', '6', '7']);
  });

  it('whether a paused process runs a timer before it reads an earlier message', async () => {
    const main = `
      import dgram from 'node:dgram';
      const order = [];
      const see = (what) => order.push(what) === 2 && console.log(order.join());
      dgram.createSocket('udp4', () => see('message')).bind(53);
      setTimeout(() => see('timer'), 1_500);`;
    const peer = `import dgram from 'node:dgram';
      setTimeout(() => dgram.createSocket('udp4').send('a', 53, 'main'), 1_200);`;
    const faults = [{ kind: 'pause', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
    expect(await linesOfSeeds({ main, peer }, { faults })).toEqual(['message,timer', 'timer,message']);
  });

  it('whether a write of 1,000 bytes arrives in one piece', async () => {
    const main = `import net from 'node:net';
      net.createServer((socket) => socket.once('data', ({ length }) => console.log(length === 1_000))).listen(80);`;
    const peer = `import net from 'node:net';
      for (let count = 0; count < 4; count += 1) net.connect(80, 'main').write('a'.repeat(1_000));`;
    expect(await linesOfSeeds({ main, peer })).toEqual(['false', 'true']);
  });
});

it('delays a process that busy-waits on the clock, along with anything it sends afterward', async () => {
  const { output } = await runPrograms(
    {
      main: `
        import dgram from 'node:dgram';
        const socket = dgram.createSocket('udp4', (text, { address, port }) => {
          for (const start = Date.now(); text == 'slow' && Date.now() - start < 200; );
          socket.send(text, port, address);
        }).bind(53);`,
      peer: `
        import dgram from 'node:dgram';
        const socket = dgram.createSocket('udp4', (text) =>
          console.log(String(text), Math.floor(performance.now() / 100)));
        setTimeout(() => socket.send('slow', 53, 'main'), 10);
        setTimeout(() => socket.send('fast', 53, 'main'), 50);`,
    },
    { durationMicros: 500 * MILLISECOND },
  );
  expect(output['peer']!.toSorted()).toEqual(['fast 2', 'slow 2']);
});
