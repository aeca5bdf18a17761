import assert from 'node:assert/strict';
import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

async function read(account) {
  const { body } = await request('GET', `http://api/balances/${account}`);
  assert.equal(body, 100 * account, `account ${account} has the balance ${body}`);
}

export const [bug, control] = withControl('balances', 'balances/api.mjs', (api) => ({
  nodes: { ledger: stub('balances/ledger.mjs'), api: nodeProcess(api) },
  workload: { read: ({ random }) => read(random.int(1, 50)) },
  finalCheck: () => read(1),
}));
