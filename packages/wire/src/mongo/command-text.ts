/** Formats commands as driver method calls, such as `accounts.updateOne({ _id: 1 }, { $inc: { balance: 5 } })`. */
import { describeRows } from '../sql/statement-text.ts';
import { asDocument, asDocuments, asNumber, type BsonDocument, type BsonValue } from './bson.ts';
import { documentsOf, errorOf, type MongoCommand, type MongoError } from './command.ts';
import { countDocuments, firstDocumentsOf, formatValue, SHORT, type Extent } from './document-text.ts';

/** A driver method call. `options` is shown as the last argument, unless it is empty. */
type MethodCall = readonly [method: string, args: readonly (BsonValue | undefined)[], options?: BsonDocument];

/** Boilerplate fields that drivers may add to any command. */
const ENVELOPE = /^(?:\$.*|lsid|txnNumber|autocommit|startTransaction|(?:read|write)Concern|api[A-Z].*|maxTimeMS)$/;
const MAX_TITLE_LENGTH = 300;

const METHODS = new Map<string, (body: BsonDocument) => MethodCall>([
  ['find', asFind],
  ['insert', asInsert],
  ['update', ({ updates }) => asBulk(asDocuments(updates).map(asUpdate))],
  ['delete', ({ deletes }) => asBulk(asDocuments(deletes).map(asDelete))],
  ['findAndModify', asFindAndModify],
  ['aggregate', ({ pipeline }) => ['aggregate', [pipeline]]],
  ['distinct', ({ key, query = {} }) => ['distinct', [key, query]]],
  ['createIndexes', ({ indexes }) => ['createIndexes', [indexes]]],
  ['getMore', () => ['getMore', []]],
]);

function asFind({ filter = {}, sort, skip, limit }: BsonDocument): MethodCall {
  return asNumber(limit) === 1 ? ['findOne', [filter], { sort, skip }] : ['find', [filter], { sort, skip, limit }];
}

function asInsert({ documents }: BsonDocument): MethodCall {
  return asDocuments(documents).length === 1 ? ['insertOne', asDocuments(documents)] : ['insertMany', [documents]];
}

function asUpdate({ q, u, multi, upsert, arrayFilters }: BsonDocument): MethodCall {
  const singleMethod = isReplacement(u) ? 'replaceOne' : 'updateOne';
  const method = multi === true ? 'updateMany' : singleMethod;
  return [method, [q, u], { upsert: upsert || undefined, arrayFilters }];
}

function asDelete({ q, limit }: BsonDocument): MethodCall {
  return [asNumber(limit) === 1 ? 'deleteOne' : 'deleteMany', [q]];
}

function asBulk(writes: readonly MethodCall[]): MethodCall {
  return writes.length === 1 ? writes[0]! : ['bulkWrite', [writes.map(([name, args]) => ({ [name]: args as [] }))]];
}

function asFindAndModify({ query = {}, update, sort, upsert, new: isNew }: BsonDocument): MethodCall {
  if (update === undefined) return ['findOneAndDelete', [query], { sort }];
  const options = { sort, upsert: upsert || undefined, returnDocument: isNew === true ? 'after' : undefined };
  return [isReplacement(update) ? 'findOneAndReplace' : 'findOneAndUpdate', [query, update], options];
}

function isReplacement(update: BsonValue | undefined): boolean {
  return !Array.isArray(update) && !Object.keys(asDocument(update)).some((name) => name.startsWith('$'));
}

function withoutEnvelope(body: BsonDocument): BsonDocument {
  return Object.fromEntries(Object.entries(body).filter(([name], at) => at > 0 && !ENVELOPE.test(name)));
}

export function formatCommand({ name, role, collection, body }: MongoCommand, extent: Extent): string {
  if (role === 'hello') return 'hello';
  if (role === 'login') return 'log in';
  const [method, args, options = {}] = METHODS.get(name)?.(body) ?? [name, [], withoutEnvelope(body)];
  const hasOptions = Object.values(options).some((value) => value !== undefined);
  const texts = [...args, ...(hasOptions ? [options] : [])].map((value) => formatValue(value, extent));
  return `${collection === '' ? '' : `${collection}.`}${method}(${texts.join(', ')})`;
}

/** Formats a command in abbreviated form, for failure reports. */
export function describeCommand(command: MongoCommand): string {
  const text = formatCommand(command, SHORT);
  return text.length <= MAX_TITLE_LENGTH ? text : `${text.slice(0, MAX_TITLE_LENGTH).replace(/ \S*$/, '')} …)`;
}

export function describeMongoError({ code, name, message }: MongoError): string {
  return `error ${name || code}: ${message.replace(/^Caused by :: | :: Please retry.*/g, '')}`;
}

/** Formats a reply's counts, such as `2 documents` or `1 matched, 0 modified`. Empty if there are no counts. */
export function countResult(reply: BsonDocument): string {
  const { n, nModified, upserted } = reply;
  const documents = documentsOf(reply);
  if (documents !== undefined) return countDocuments(documents.length);
  if (nModified === undefined) return n === undefined ? '' : countDocuments(asNumber(n));
  const upserts = asDocuments(upserted).length;
  const modified = asNumber(nModified);
  const matched = asNumber(n) - upserts;
  const counts = [
    ...(matched > modified ? [`${matched} matched`] : []),
    ...(matched > 0 ? [`${modified} modified`] : []),
    ...(upserts > 0 ? [`${upserts} upserted`] : []),
  ];
  return counts.join(', ') || 'no match';
}

/** Summarizes a reply by its error, its first few documents, or its counts. */
export function describeResult(reply: BsonDocument): string {
  const error = errorOf(reply);
  const documents = documentsOf(reply) ?? [];
  if (error !== undefined) return describeMongoError(error);
  if (documents.length > 0) return describeRows(firstDocumentsOf(documents));
  return reply['values'] === undefined ? countResult(reply) : formatValue(reply['values'], SHORT);
}
