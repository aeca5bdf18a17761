import { nodeProcess } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

export const [bug, control] = withControl('wallets', 'wallets/wallets.mjs', (wallets) => ({
  nodes: {
    db: postgresServer({
      sql: 'wallets/wallets.sql',
      always: {
        'a balance is the sum of its deposits': `select w.id, balance, sum(amount) from wallet w
        join deposit on wallet = w.id group by w.id having balance <> sum(amount)`,
      },
    }),
    wallets: nodeProcess(wallets),
  },
  workload: {
    deposit: ({ id, random }) =>
      request('PUT', `http://wallets/wallets/${random.int(1, 2)}/deposits/${id}`, random.int(1, 99)),
  },
}));
