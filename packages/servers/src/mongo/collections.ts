/** Reads all collections in a database. */
import type { Row } from '@barksim/services/internal';
import { asText, isDocument, scalarText, type BsonDocument, type BsonValue } from '@barksim/wire/mongo';
import type { Monitor } from './monitor.ts';

/** Reads all documents, except from views and system collections. On failure, returns the reason as a string. */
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

/** Converts a document to a snapshot row. ObjectIds become strings, so they match references stored as strings. */
export function rowOf(document: BsonDocument): Row {
  return Object.fromEntries(Object.entries(document).map(([name, value]) => [name, cellOf(value!)]));
}

function cellOf(value: BsonValue): Row[string] {
  if (isDocument(value)) return scalarText(value) ?? rowOf(value);
  return typeof value === 'object' && value !== null ? value.map(cellOf) : value;
}
