import { describe, expect, it } from 'vitest';
import { SECOND, type Fault } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

describe('an uncaught error', () => {
  it.each([
    ['in a timer', `setTimeout(() => { throw new Error('boom'); }, 5);`],
    ['in a tick', `process.nextTick(() => { throw new Error('boom'); });`],
    ['in a promise', `setTimeout(async () => { throw new Error('boom'); }, 5);`],
    ['in a module', `throw new Error('boom');`],
  ])('%s violates a property', async (_place, program) => {
    const { report } = await runPrograms({ main: program });
    expect(report.violations[0]).toMatchObject({ property: 'process/no-crash', nodes: ['main'] });
    expect(report.violations[0]!.seen).toContain('Error: boom');
  });

  it.each([
    ['process.exit(1)', 'report'],
    [`await fetch('http://server')`, 'restart'],
  ])('after a fault and %s, the report suggests onError: %s', async (code, policy) => {
    const server = `import net from 'node:net'; net.createServer((socket) => socket.resume().end()).listen(80);`;
    const main = `await new Promise((go) => setTimeout(go, 2000)); ${code}`;
    const adviceAfter = async (faults: Fault[]): Promise<string | undefined> => {
      const [violation] = (await runPrograms({ server, main }, { faults })).report.violations;
      return /onError: '(.*)'/.exec(violation!.expected)?.[1];
    };
    expect(await adviceAfter([{ kind: 'kill', nodes: [0], at: SECOND, until: 3 * SECOND }])).toBe(policy);
    expect(await adviceAfter([])).toBeUndefined();
  });

  it('restarts the process if the scenario allows it, and is counted', async () => {
    const { report, output } = await runPrograms(
      { main: `console.log('start'); setTimeout(() => { throw new Error('boom'); }, 6_000);` },
      { onError: 'restart' },
    );
    expect(report.verdict).toBe('pass');
    expect(output['main']!.filter((line) => line === 'start')).toHaveLength(2);
    expect(Object.entries(report.coverage)).toContainEqual([expect.stringMatching(/^allowed-error.*boom/), 1]);
  });
});

it('an uncaught error in a cluster worker is a violation', async () => {
  const main = `
    import cluster from 'node:cluster';
    if (cluster.isPrimary) cluster.fork();
    else throw new Error('broken');`;
  const { report } = await runPrograms({ main });
  expect(report.violations[0]).toMatchObject({ property: 'process/no-crash', seen: expect.stringContaining('broken') });
});

it('explains an exit caused by awaiting something that can never happen', async () => {
  const { report } = await runPrograms({ main: `await new Promise(() => {});` });
  expect(report.violations[0]?.seen).toContain('its top-level await can never settle');
});

it("a process's last output includes output from its threads", async () => {
  const main = `
    import { Worker } from 'node:worker_threads';
    new Worker("require('fs').writeSync(1, 'no database')", { eval: true }).on('exit', () => process.exit(1));`;
  const { report } = await runPrograms({ main });
  expect(report.violations[0]!.seen).toContain('its last output: no database');
});
