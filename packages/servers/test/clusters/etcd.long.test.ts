import { expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { etcdServer } from '../../src/index.ts';
import { needEtcd } from '../installed-servers.ts';
import { runCluster } from './run-cluster.ts';

const CLIENT = `
  function call(address, method, fields) {
    const body = JSON.stringify({ key: btoa('key'), ...fields });
    return fetch('http://' + address + '/v3/kv/' + method, { method: 'POST', body, signal: AbortSignal.timeout(500) });
  }
  const put = async (address, value) => console.log((await call(address, 'put', { value: btoa(value) })).status);
  const get = (address, serializable) =>
    call(address, 'range', { serializable })
      .then(async (response) => atob((await response.json()).kvs[0].value), (error) => error.name)
      .then(console.log);`;

it('serves immediately with a single member, using the given port and settings', async (context) => {
  needEtcd(context);
  const server = etcdServer({ port: 4001, settings: { 'max-request-bytes': 100 } });
  const program = `${CLIENT}
    await put('member1:4001', 'short');
    await put('member1:4001', 'long'.repeat(100));`;
  expect(await runCluster(program, { members: [1, server], seconds: 1 })).toEqual(['200', '400']);
});

it('keeps working with two of three members, while the third only serves stale reads', async (context) => {
  needEtcd(context);
  const program = `${CLIENT}
    await at(5);
    await put('member1:2379', 'old');
    await at(10);
    await put('member2:2379', 'new');
    await get('member3:2379', false);
    await get('member1:2379', true);
    await get('member1:2379', false);`;
  const printed = await runCluster(program, {
    members: [3, etcdServer()],
    seconds: 12,
    faults: [{ kind: 'partition', groups: [['member1'], ['member2', 'member3']], at: 6 * SECOND }],
  });
  expect(printed).toEqual(['200', '200', 'new', 'old', 'TimeoutError']);
});

it('reports an unknown etcd flag', async (context) => {
  needEtcd(context);
  const run = runCluster('', { members: [1, etcdServer({ settings: { snapshots: 1 } })], seconds: 1 });
  await expect(run).rejects.toThrow(/does not start.*not defined: -snapshots/s);
});
