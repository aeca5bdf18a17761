import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('bookings', 'bookings/agency.mjs', (agency) => ({
  nodes: {
    database: nodeProcess('lib/database.mjs'),
    bank: nodeProcess('bookings/bank.mjs'),
    agency: nodeProcess(agency),
    customer: [2, nodeProcess('bookings/customer.mjs')],
  },
}));
