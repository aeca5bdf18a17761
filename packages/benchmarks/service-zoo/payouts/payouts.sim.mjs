import { nodeProcess } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('payouts', 'payouts/payouts.mjs', (payouts) => ({
  nodes: {
    db: postgresServer({
      sql: 'payouts/payouts.sql',
      always: {
        'each invoice is paid once': 'select invoice, count(*) from payout group by invoice having count(*) > 1',
      },
    }),
    payouts: nodeProcess(payouts),
  },
  workload: {
    pay: ({ id, random }) =>
      fetch(`http://payouts/invoices/${id}/payouts`, { method: 'POST', body: String(random.int(1, 99)) }),
  },
}));
