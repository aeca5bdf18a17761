/** A command of MongoDB, and the parts of its reply. */
import { asDocument, asDocuments, asNumber, asText, type BsonDocument } from './bson.ts';

/** `chore`: drivers send it by themselves. */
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
  /** Identifies it among those of a server's life. Client and server get the same id. */
  readonly id: string;
  /** Such as `findAndModify`. */
  readonly name: string;
  readonly role: CommandRole;
  /** Empty if it names none. */
  readonly collection: string;
  readonly database: string;
  /** Identifies its explicit transaction, which may use several connections. */
  readonly transaction: string | undefined;
  readonly body: BsonDocument;
}

export interface MongoError {
  readonly code: number;
  /** Such as `WriteConflict`. Empty for the error of a single write. */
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

/** Returns the `transaction` of the commands with these fields. */
export function transactionKey({ lsid, txnNumber }: BsonDocument): string {
  return JSON.stringify([asDocument(lsid)['id'], asNumber(txnNumber)]);
}

/** Returns the error of the command, of its first failed write, or of its write concern. */
export function errorOf(reply: BsonDocument): MongoError | undefined {
  const error = reply['ok'] === 0 ? reply : (asDocuments(reply['writeErrors'])[0] ?? reply['writeConcernError']);
  if (error === undefined) return undefined;
  const { code, codeName, errmsg } = asDocument(error);
  return { code: asNumber(code), name: asText(codeName), message: asText(errmsg) };
}

/** Returns undefined for the reply to a command that returns no documents. */
export function documentsOf({ cursor, value }: BsonDocument): BsonDocument[] | undefined {
  if (cursor === undefined) return value === undefined ? undefined : asDocuments([value]);
  const { firstBatch, nextBatch } = asDocument(cursor);
  return asDocuments(firstBatch ?? nextBatch);
}
