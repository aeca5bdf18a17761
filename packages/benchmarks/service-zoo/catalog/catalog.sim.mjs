import { nodeProcess, stub } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('catalog', 'catalog/catalog.mjs', (catalog) => ({
  nodes: {
    supplier: stub('catalog/supplier.mjs'),
    catalog: nodeProcess(catalog),
    customer: stub('catalog/customer.mjs'),
  },
}));
