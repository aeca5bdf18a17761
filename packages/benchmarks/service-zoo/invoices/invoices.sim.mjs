import { eventually, nodeProcess } from 'barksim';
import { redisServer } from 'barksim/servers';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('invoices', 'invoices/biller.mjs', (biller) => ({
  nodes: {
    redis: redisServer(),
    database: nodeProcess('lib/database.mjs', SAVES_FILES),
    biller: [2, nodeProcess(biller)],
  },
  duration: '30s',
  checks: [
    eventually('an invoice number is used once', ({ database }) => {
      const numbers = Object.values(database.state.exposed.tables.invoices ?? {});
      const number = numbers.find((each, position) => numbers.indexOf(each) !== position);
      return number === undefined || `two invoices have the number ${number}`;
    }),
  ],
}));
