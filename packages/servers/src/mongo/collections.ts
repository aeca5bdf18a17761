/** Reads all collections of a database. */
import type { Row } from '@barksim/services/internal';
import { asText, isDocument, scalarText, type BsonDocument, type BsonValue } from '@barksim/wire/mongo';
import type { Monitor } from './monitor.ts';

/** Leaves out views and the collections of the system. Returns the reason if the documents cannot be read now. */
export function readCollections(monitor: Monitor, database: string): Map<string, BsonDocument[]> | string {
  const listed = monitor.list(database, { listCollections: 1, nameOnly: true, filter: { type: { $ne: 'view' } } });
  if (typeof listed === 'string') return listed;
  const names = listed.map(({ name }) => asText(name)).filter((name) => !name.startsWith('system.'));
  const collections = new Map<string, BsonDocument[]>();
  for (const name of names.sort()) {
    const documents = monitor.list(database, { aggregate: name, pipeline: [] });
    if (typeof documents === 'string') return documents;
    collections.set(name, documents);
  }
  return collections;
}

/** Returns a document for a snapshot. An ObjectId becomes its text, and so equals a reference that is stored as a string. */
export function rowOf(document: BsonDocument): Row {
  return Object.fromEntries(Object.entries(document).map(([name, value]) => [name, cellOf(value!)]));
}

function cellOf(value: BsonValue): Row[string] {
  if (isDocument(value)) return scalarText(value) ?? rowOf(value);
  return typeof value === 'object' && value !== null ? value.map(cellOf) : value;
}
