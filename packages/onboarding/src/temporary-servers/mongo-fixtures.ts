/** Turns the tests' writes into fixtures by replaying them in a freshly migrated database and reading what they add. */
import { asDocument, asDocuments, asNumber, errorOf, type BsonDocument, type MongoCommand } from '@barksim/wire/mongo';
import { readCollections, ServerError, type MongoMonitor } from '@barksim/servers/internal';
import type { Fixtures, Omission, OmittedWrite } from './fixtures.ts';

const DUPLICATE_KEY = 11_000;

/** Whether a command changed data. Assumes that it did if the reply has no count, as with unacknowledged writes. */
export function hasChangedData({ role }: MongoCommand, reply: BsonDocument): boolean {
  const { n, nModified = n, upserted } = asDocument(reply['lastErrorObject'] ?? reply);
  return role === 'write' && reply['ok'] !== 0 && (nModified !== 0 || upserted !== undefined);
}

/** Splits a client's command into sessionless commands, one per successful insert, update or unique index. */
export function writesOf({ name, collection, body }: MongoCommand, reply: BsonDocument): BsonDocument[] {
  if (reply['ok'] === 0) return [];
  const failed = asDocuments(reply['writeErrors']).map(({ index }) => asNumber(index));
  const hasRun = (_item: unknown, at: number): boolean =>
    failed.every((index) => (body['ordered'] === false ? at !== index : at < index));
  // Pin the id that the server chose, because recorded requests may refer to it.
  const updateOf = (update: BsonDocument, _id: BsonDocument[string]): BsonDocument => ({
    update: collection,
    updates: [_id === undefined ? update : { ...update, q: { ...asDocument(update['q']), _id } }],
  });
  switch (name) {
    case 'insert':
      return asDocuments(body['documents'])
        .filter(hasRun)
        .map((document) => ({ insert: collection, documents: [document] }));
    case 'update': {
      const ids = new Map(asDocuments(reply['upserted']).map(({ index, _id }) => [index, _id]));
      return reply['n'] === 0
        ? []
        : asDocuments(body['updates'])
            .map((update, at) => updateOf(update, ids.get(at)))
            .filter(hasRun);
    }
    case 'findAndModify': {
      const { query: q = {}, update: u, upsert, arrayFilters } = body;
      const { n, upserted = asDocument(reply['value'])['_id'] } = asDocument(reply['lastErrorObject']);
      return u === undefined || n === 0 ? [] : [updateOf({ q, u, upsert, arrayFilters }, upserted)];
    }
    case 'createIndexes':
      return asDocuments(body['indexes'])
        .filter(({ unique }) => unique)
        .map((index) => ({ createIndexes: collection, indexes: [index] }));
    default:
      return [];
  }
}

/** Replays the writes on the freshly migrated database, and exports the documents that they add. */
export function exportFixtures(writes: readonly BsonDocument[], migrated: MongoMonitor, database: string): Fixtures {
  const before = readDocuments(migrated, database);
  const omitted = repeat(writes, migrated, database);
  const added: Record<string, BsonDocument[]> = Object.create(null);
  for (const [key, { table, document }] of readDocuments(migrated, database)) {
    const earlier = before.get(key)?.document;
    if (earlier === undefined) (added[table] ??= []).push(document);
    else if (JSON.stringify(earlier) !== JSON.stringify(document)) omitted.push({ table, omission: 'update' });
  }
  const text = `${JSON.stringify(added, undefined, 2)}\n`;
  return { option: 'documents', text, rowCount: Object.values(added).flat().length, omitted };
}

/** Replays the writes and returns the ones that failed. Identical inserts from different tests run only once. */
function repeat(writes: readonly BsonDocument[], migrated: MongoMonitor, database: string): OmittedWrite[] {
  const distinct = new Map(writes.map((write, at) => ['update' in write ? at : JSON.stringify(write), write]));
  return [...distinct.values()].flatMap((write) => {
    const omission = omissionOf(migrated.ask(database, write)!);
    const table = write['insert'] ?? write['update'];
    return omission !== undefined && typeof table === 'string' ? { table, omission } : [];
  });
}

function omissionOf(reply: BsonDocument): Omission | undefined {
  const error = errorOf(reply);
  if (error !== undefined) return error.code === DUPLICATE_KEY ? 'conflict' : 'invalid';
  return reply['n'] === 0 ? 'update' : undefined;
}

/** Returns all documents, keyed by collection and id. */
function readDocuments(
  monitor: MongoMonitor,
  database: string,
): Map<string, { table: string; document: BsonDocument }> {
  const collections = readCollections(monitor, database);
  if (typeof collections === 'string') throw new ServerError(`cannot read the temporary MongoDB: ${collections}`);
  const all = [...collections].flatMap(([table, documents]) => documents.map((document) => ({ table, document })));
  return new Map(all.map((each) => [JSON.stringify([each.table, each.document['_id']]), each]));
}
