import { nodeProcess } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const ACCOUNTS = [1, 2, 3];

export const [bug, control] = withControl('transfers', 'transfers/transfers.mjs', (transfers) => ({
  nodes: {
    db: postgresServer({
      sql: 'transfers/transfers.sql',
      always: { 'the total stays the same': 'select sum(balance) from account having sum(balance) <> 3000' },
    }),
    transfers: nodeProcess(transfers),
  },
  workload: {
    transfer({ random }) {
      const from = random.pick(ACCOUNTS);
      const to = random.pick(ACCOUNTS.filter((account) => account !== from));
      return request('POST', 'http://transfers/transfers', { from, to, amount: random.int(1, 20) });
    },
  },
}));
