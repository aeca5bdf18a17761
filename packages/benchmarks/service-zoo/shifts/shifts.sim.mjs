import { nodeProcess } from 'barksim';
import { postgresServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

const DOCTORS = ['alice', 'bob'];

export const [bug, control] = withControl('shifts', 'shifts/shifts.mjs', (shifts) => ({
  nodes: {
    db: postgresServer({
      sql: 'shifts/shifts.sql',
      always: { 'a doctor is on call': 'select * from doctor where not exists (select from doctor where on_call)' },
    }),
    shifts: nodeProcess(shifts),
  },
  // Two serializable transactions may conflict without any fault, and one of them then gets status 500.
  rules: { disable: ['steps/succeed:leave'] },
  workload: {
    join: ({ random }) => request('PUT', `http://shifts/on-call/${random.pick(DOCTORS)}`),
    leave: ({ random }) => request('DELETE', `http://shifts/on-call/${random.pick(DOCTORS)}`),
  },
}));
