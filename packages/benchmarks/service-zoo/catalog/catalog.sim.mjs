import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('catalog', 'catalog/catalog.mjs', (catalog) => ({
  nodes: {
    supplier: nodeProcess('catalog/supplier.mjs'),
    catalog: nodeProcess(catalog),
    customer: nodeProcess('catalog/customer.mjs'),
  },
}));
