/** Finds the collections and fields that a query reads. MongoDB accepts any name, even a misspelled one. */
import { asDocument, asDocuments, asText, type BsonDocument, type BsonValue } from '@barksim/wire/mongo';
import type { Aggregation } from './shell-query.ts';

export function listCollections({ aggregate, pipeline }: Aggregation): string[] {
  return [aggregate, ...pipeline.flatMap(collectionsOfStage)].filter((name) => name !== '');
}

function collectionsOfStage({ $lookup, $graphLookup, $unionWith, $facet }: BsonDocument): string[] {
  const { from, coll, pipeline } = asDocument($lookup ?? $graphLookup ?? $unionWith);
  const stages = [pipeline, ...Object.values(asDocument($facet))].flatMap((each) => asDocuments(each));
  return [asText(from ?? coll ?? $unionWith), ...stages.flatMap(collectionsOfStage)];
}

/**
 * Returns the fields read by the leading `$match` stages and by a `$group` directly after them. Later stages are
 * ignored because they may read computed fields.
 */
export function listFields([{ $match, $group } = {}, ...later]: readonly BsonDocument[]): string[] {
  if ($match === undefined) return fieldsOfExpression($group);
  return [...fieldsOfFilter(asDocument($match)), ...listFields(later)];
}

function fieldsOfFilter(filter: BsonDocument): string[] {
  return Object.entries(filter).flatMap(([name, value]) => {
    if (name === '$expr') return fieldsOfExpression(value);
    // `$and`, `$or` and `$nor` have lists of filters.
    return name.startsWith('$') ? asDocuments(value).flatMap(fieldsOfFilter) : name;
  });
}

function fieldsOfExpression(value: BsonValue | undefined): string[] {
  // Names such as `$$NOW` are variables, not fields.
  if (typeof value === 'string') return /^\$[^$]/.test(value) ? [value.slice(1)] : [];
  if (typeof value !== 'object' || value === null || '$literal' in value) return [];
  return Object.values(value).flatMap(fieldsOfExpression);
}
