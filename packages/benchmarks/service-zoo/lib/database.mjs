// A durable store of rows, with conditional writes and transactions. Scenarios see its tables as `exposed.tables`.
import { expose } from 'barksim/inside';
import { load, save } from './json-file.mjs';
import { serve } from './serve.mjs';

const tables = load('tables.json', {});
expose('tables', () => structuredClone(tables));

const read = (table, id) => tables[table]?.[id] ?? null;

/** Writes rows atomically. A write with `expected` requires the row to have that value, or to be absent if null. */
function commit(writes) {
  const conflict = writes.find(({ table, id, expected }) => expected !== undefined && read(table, id) !== expected);
  if (conflict) return [409, read(conflict.table, conflict.id)];
  for (const { table, id, value } of writes) (tables[table] ??= {})[id] = value;
  save('tables.json', tables);
  return [204];
}

serve({
  'GET /:table/:id': ({ table, id }) => [200, read(table, id)],
  'PUT /:table/:id': ({ table, id, body }) => commit([{ table, id, ...body }]),
  'POST /transactions': ({ body }) => commit(body),
});
