import { defineScenario } from 'barksim';
import { linuxServer } from 'barksim/servers';
import { acknowledgedSet, retry } from './acknowledged-set.mjs';
import { PROGRAMS } from './programs.mjs';

async function call(method, fields) {
  const request = { method: 'POST', body: JSON.stringify(fields), signal: AbortSignal.timeout(2000) };
  const response = await fetch(`http://etcd:2379/v3/kv/${method}`, request);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

const add = (id) => call('put', { key: btoa(id) });

async function list() {
  const { kvs = [] } = await call('range', { key: btoa('\0'), range_end: btoa('\0') });
  return kvs.map(({ key }) => atob(key));
}

function scenario(name, version) {
  // `etcdServer` is meant for testing etcd's clients, so it wouldn't target faults at the server itself.
  const etcd = linuxServer({
    command: `${PROGRAMS}/etcd-${version}/bin/etcd`,
    args: ['--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://etcd:2379'],
    port: 2379,
  });
  return defineScenario({ name, nodes: { etcd }, setup: () => retry(list), ...acknowledgedSet({ add, list }) });
}

export const faulty = scenario('etcd', '3.4.16');
export const control = scenario('etcd-control', '3.4.23');
