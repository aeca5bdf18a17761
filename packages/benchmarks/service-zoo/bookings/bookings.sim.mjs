import { nodeProcess, stub } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('bookings', 'bookings/agency.mjs', (agency) => ({
  nodes: {
    database: nodeProcess('lib/database.mjs', SAVES_FILES),
    bank: stub('bookings/bank.mjs'),
    agency: nodeProcess(agency),
    customer: [2, stub('bookings/customer.mjs')],
  },
}));
