/** Classifies MongoDB commands and extracts errors and documents from their replies. */
import { asDocument, asDocuments, asNumber, asText, type BsonDocument } from './bson.ts';

/** A command's purpose. A `chore` is a housekeeping command that drivers send automatically. */
export type CommandRole = 'hello' | 'login' | 'chore' | 'read' | 'write' | 'schema' | 'commit' | 'abort' | 'other';

const ROLES: readonly (readonly [CommandRole, RegExp])[] = [
  ['read', /^(?:find|getMore|aggregate|count|distinct)$/],
  ['write', /^(?:insert|update|delete|findAndModify|bulkWrite)$/i],
  ['commit', /^commitTransaction$/],
  ['abort', /^abortTransaction$/],
  ['hello', /^(?:hello|isMaster)$/i],
  ['login', /^(?:saslStart|saslContinue|authenticate)$/],
  ['chore', /^(?:ping|buildInfo|endSessions|killCursors|listCollections|listIndexes|listDatabases)$/i],
  ['schema', /^(?:create|createIndexes)$/],
];

export interface MongoCommand {
  /** An id that is unique until the server restarts. The client and server sides compute the same id. */
  readonly id: string;
  /** The command name, such as `findAndModify`. */
  readonly name: string;
  readonly role: CommandRole;
  /** The target collection, or an empty string if there isn't one. */
  readonly collection: string;
  readonly database: string;
  /** Identifies the command's explicit transaction, which may span several connections. */
  readonly transaction: string | undefined;
  readonly body: BsonDocument;
}

export interface MongoError {
  readonly code: number;
  /** The error name, such as `WriteConflict`. Empty for errors on individual writes. */
  readonly name: string;
  readonly message: string;
}

export function commandOf(body: BsonDocument, id = ''): MongoCommand {
  const [name = 'unreadable command'] = Object.keys(body);
  const { $db, collection, pipeline, lsid, txnNumber, autocommit } = body;
  const hasOutput = asDocuments(pipeline).some((stage) => '$out' in stage || '$merge' in stage);
  return {
    id,
    name,
    role: hasOutput ? 'write' : (ROLES.find(([, names]) => names.test(name))?.[0] ?? 'other'),
    collection: asText(body[name]) || asText(collection),
    database: asText($db),
    transaction: autocommit === false ? transactionKey({ lsid, txnNumber }) : undefined,
    body,
  };
}

/** Builds the `MongoCommand.transaction` key from a session id and transaction number. */
export function transactionKey({ lsid, txnNumber }: BsonDocument): string {
  return JSON.stringify([asDocument(lsid)['id'], asNumber(txnNumber)]);
}

/** Returns the command error, the first write error or the write concern error, in that order of preference. */
export function errorOf(reply: BsonDocument): MongoError | undefined {
  const error = reply['ok'] === 0 ? reply : (asDocuments(reply['writeErrors'])[0] ?? reply['writeConcernError']);
  if (error === undefined) return undefined;
  const { code, codeName, errmsg } = asDocument(error);
  return { code: asNumber(code), name: asText(codeName), message: asText(errmsg) };
}

/** Returns the documents in a reply, or undefined if this kind of reply doesn't carry documents. */
export function documentsOf({ cursor, value }: BsonDocument): BsonDocument[] | undefined {
  if (cursor === undefined) return value === undefined ? undefined : asDocuments([value]);
  const { firstBatch, nextBatch } = asDocument(cursor);
  return asDocuments(firstBatch ?? nextBatch);
}
