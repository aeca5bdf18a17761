/** Guesses which documents a command touches. This only affects what a report shows, never whether a run passes. */
import type { TableAccess } from '../sql/table-access.ts';
import { asDocument, asDocuments, scalarText, type BsonDocument, type BsonValue } from './bson.ts';
import { documentsOf, type MongoCommand } from './command.ts';
import { isSecretPath } from './secret-fields.ts';

const MAX_DOCUMENTS = 100;
/** Values longer than this are unlikely to be identifiers, so they are ignored. */
const MAX_VALUE_LENGTH = 100;

/** Describes how a command reads or writes a collection, if it does. All names are lowercased. */
export function accessOf({ name, role, collection, body }: MongoCommand, reply: BsonDocument): TableAccess | undefined {
  if (collection === '' || (role !== 'read' && role !== 'write')) return undefined;
  const { filter, query, pipeline, update, updates, deletes, documents } = body;
  const writes = asDocuments(updates ?? deletes);
  const filters = [filter, query, asDocuments(pipeline)[0]?.['$match'], ...writes.map(({ q }) => q)].map(asDocument);
  const conditions = filters.flatMap(listFields);
  const assigned = [update, ...writes.map(({ u }) => u)].flatMap(listFields).filter((field) => field !== '_id');
  const action = role === 'write' ? 'change' : 'read';
  return {
    table: collection.toLowerCase(),
    action: name === 'insert' ? 'insert' : action,
    known: listKnownValues([...filters, ...asDocuments(documents), ...(documentsOf(reply) ?? [])]),
    assigned,
    given: [...new Set([...conditions, ...assigned])],
    isUnconditional: conditions.length === 0 && name !== 'insert' && name !== 'getMore',
  };
}

/** Returns the top-level fields used in a filter or update, looking inside operators such as `$or` and `$set`. */
function listFields(value: BsonValue | undefined): string[] {
  if (Array.isArray(value)) return value.flatMap(listFields);
  return Object.entries(asDocument(value)).flatMap(([path, operand]) =>
    path.startsWith('$') ? listFields(operand) : path.toLowerCase().split('.', 1),
  );
}

function listKnownValues(documents: readonly BsonDocument[]): TableAccess['known'] {
  const known = new Map<string, Set<string>>();
  for (const [path, value] of documents.slice(0, MAX_DOCUMENTS).flatMap((each) => Object.entries(each))) {
    if (isSecretPath(path)) continue;
    const { $eq = value, $in } = asDocument(value);
    for (const text of (Array.isArray($in) ? $in : [$eq]).map(scalarText))
      if (text !== undefined && text.length <= MAX_VALUE_LENGTH)
        known.set(path, (known.get(path) ?? new Set<string>()).add(text));
  }
  return Array.from(known, ([path, values]) => ({ column: path.toLowerCase(), values: [...values] }));
}
