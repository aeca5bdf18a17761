import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('catalog', 'catalog/catalog.mjs', (catalog) => ({
  nodes: {
    supplier: stub('catalog/supplier.mjs'),
    catalog: nodeProcess(catalog),
    customer: stub('catalog/customer.mjs'),
  },
}));
