/** Tests campaigns with trials from the CLI, both in shards and in workers. */
import { expect, it } from 'vitest';
import { writeProject } from '../../../../testing/test-kit.ts';
import { barksim } from '../support/run-barksim.ts';

const FILES = {
  'package.json': '{}',
  'bank.js': `
    let balance = 0;
    require('node:http').createServer(({ method }, response) => {
      if (method === 'GET') return response.end(String(balance));
      const before = balance;
      setTimeout(() => { balance = (process.env.RACE ? before : balance) + 5; response.end(); }, 100);
    }).listen(80);`,
  'bank.sim.mjs': `
    import http from 'node:http';
    import { defineScenario, nodeProcess } from 'barksim';
    const send = (method) => () => new Promise((end) => {
      http.request('http://bank/balance', { method }, (reply) => reply.resume().on('end', end)).end();
    });
    const bank = (name, env) => defineScenario({
      name,
      nodes: { bank: nodeProcess('bank.js', { env }) },
      faults: [],
      test: { steps: 2 },
      workload: { deposit: send('POST'), read: send('GET') },
      serialRuns: true,
    });
    export const correct = bank('correct-bank', {});
    export const racy = bank('racy-bank', { RACE: '1' });`,
};

it('merge counts the trials of all shards', async () => {
  writeProject(FILES);
  for (const shard of ['1', '2'])
    await barksim(['fuzz', 'correct-bank', '--seeds', '2', '--shard', `${shard}/2`, '--out', shard]);
  expect(await barksim(['merge', '1', '2'])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('2 of 2 pairs'),
  });
});

it('fuzz finds a race with two workers, and counts trials separately from seeds', async () => {
  writeProject(FILES);
  const { stdout } = await barksim(['fuzz', 'racy-bank', '--seeds', '1', '--workers', '2', '--no-shrink']);
  expect(stdout).toContain('racy-bank: 1 of 2 trials and 0 of 1 seed failed\n');
  expect(stdout).toContain('POST /balance twice at once (replies.GET /balance.body');
});
