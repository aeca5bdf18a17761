/** Formats documents on one line in `mongosh` syntax, with sensitive fields masked. */
import type { FirstRows } from '../sql/statement-text.ts';
import { asText, isDocument, readBinary, type BsonDocument, type BsonValue } from './bson.ts';
import { isSecretPath } from './secret-fields.ts';

/** Limits on how much of a value is shown. */
export interface Extent {
  readonly characters: number;
  readonly items: number;
  readonly fields: number;
}

export const SHORT: Extent = { characters: 60, items: 5, fields: 8 };
export const LONG: Extent = { characters: 10_000, items: 100, fields: Infinity };

const MAX_DOCUMENTS = 3;

export function formatValue(value: BsonValue | undefined, extent: Extent, isSecret = false): string {
  if (typeof value === 'string') return quote(isSecret ? '*'.repeat(value.length) : value, extent);
  if (typeof value !== 'object' || value === null) return String(value);
  if (!isDocument(value)) return `[${listSome(value, extent.items, (item) => formatValue(item, extent, isSecret))}]`;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  if (fields.length === 0) return '{}';
  const formatField = ([name, field]: (typeof fields)[number]): string => {
    const key = /^[\w$]+$/.test(name) ? name : quote(name, extent);
    return `${key}: ${formatValue(field, extent, isSecretPath(name, isSecret))}`;
  };
  return formatTyped(value, isSecret) ?? `{ ${listSome(fields, extent.fields, formatField)} }`;
}

/** Formats an Extended JSON type such as an ObjectId. Returns undefined for ordinary documents. */
function formatTyped(value: BsonDocument, isSecret: boolean): string | undefined {
  const { $oid, $date, $numberLong, $numberDouble, $numberDecimal, $binary, $regularExpression } = value;
  if (typeof $oid === 'string') return `ObjectId('${$oid}')`;
  if (typeof $date === 'string') return `ISODate('${$date}')`;
  if (isDocument($regularExpression))
    return `/${asText($regularExpression['pattern'])}/${asText($regularExpression['options'])}`;
  if ($binary === undefined) return asText($numberLong ?? $numberDouble ?? $numberDecimal) || undefined;
  const uuid = isSecret ? undefined : readBinary(value)?.uuid;
  return uuid === undefined ? 'Binary(…)' : `UUID('${uuid}')`;
}

function quote(text: string, { characters }: Extent): string {
  const escaped = text.slice(0, characters).replaceAll("'", "\\'").replaceAll('\n', '\\n');
  return `'${escaped}${text.length > characters ? '…' : ''}'`;
}

function listSome<Item>(items: readonly Item[], maxCount: number, format: (item: Item) => string): string {
  return [...items.slice(0, maxCount).map(format), ...(items.length > maxCount ? ['…'] : [])].join(', ');
}

/** Converts the first few documents to rows, so that a failure report can pick out the relevant fields. */
export function firstDocumentsOf(documents: readonly BsonDocument[]): FirstRows {
  const first = documents.slice(0, MAX_DOCUMENTS);
  const columns = [...new Set(first.flatMap(Object.keys))];
  const rows = first.map((each) =>
    columns.map((name) => (Object.hasOwn(each, name) ? formatValue(each[name], SHORT, isSecretPath(name)) : null)),
  );
  return { columns, rows, count: documents.length, areDocuments: true };
}

export function countDocuments(count: number): string {
  return count === 1 ? '1 document' : `${count === 0 ? 'no' : count} documents`;
}
