/** Converts `mongosh`-style queries from checks and the debugger into aggregation pipelines. */
import { types } from 'node:util';
import vm from 'node:vm';
import { ContractError } from '@barksim/sim-core';
import { commandOf, encodeDocument, type BsonDocument } from '@barksim/wire/mongo';

/** The `aggregate` command that runs a query. */
export type Aggregation = { readonly aggregate: string; readonly pipeline: readonly BsonDocument[] };

const EXPECTED = 'find, findOne, countDocuments or aggregate, such as db.accounts.find({ balance: { $lt: 0 } })';
/** MongoDB applies `find` options in this order, regardless of the order of the calls. */
const OPTION_STAGES = ['$sort', '$skip', '$limit', '$project'];

/** Parses a query. Throws ContractError unless it is valid and read-only. */
export function parseQuery(text: string): Aggregation {
  try {
    const cursor: unknown = vm.runInNewContext(text, { ...GLOBALS });
    if (!(cursor instanceof Cursor)) throw new Error('it is not a query');
    const query = JSON.parse(JSON.stringify(cursor.toAggregation(), toExtendedJson)) as Aggregation;
    if (commandOf(query).role !== 'read') throw new Error('it modifies data');
    // Encoding throws if a value is invalid.
    encodeDocument(query);
    return query;
  } catch (error) {
    throw new ContractError(`invalid query \`${text}\`: ${(error as Error).message}. Expected ${EXPECTED}`);
  }
}

function toExtendedJson(name: string, value: unknown): unknown {
  // Reject these values, because `JSON.stringify` would silently drop the query condition.
  if (value === undefined || typeof value === 'function') throw new Error(`${name} has no value`);
  if (typeof value === 'number' && !Number.isFinite(value)) return { $numberDouble: String(value) };
  return types.isRegExp(value) ? { $regularExpression: { pattern: value.source, options: value.flags } } : value;
}

class Cursor {
  readonly #query: Aggregation;
  readonly #options: BsonDocument;

  constructor(query: Aggregation, options: BsonDocument = {}) {
    this.#query = query;
    this.#options = options;
  }

  sort($sort: BsonDocument): Cursor {
    return new Cursor(this.#query, { ...this.#options, $sort });
  }

  skip($skip: number): Cursor {
    return new Cursor(this.#query, { ...this.#options, $skip });
  }

  limit($limit: number): Cursor {
    return new Cursor(this.#query, { ...this.#options, $limit });
  }

  toAggregation(): Aggregation {
    const stages = OPTION_STAGES.filter((name) => this.#options[name]).map((name) => ({ [name]: this.#options[name] }));
    return { ...this.#query, pipeline: [...this.#query.pipeline, ...stages] };
  }
}

function getCollection(aggregate: string): object {
  const find = ($match: BsonDocument = {}, $project?: BsonDocument): Cursor =>
    new Cursor({ aggregate, pipeline: [{ $match }] }, { $project });
  return {
    find,
    findOne: (...args: Parameters<typeof find>) => find(...args).limit(1),
    countDocuments: ($match = {}) => new Cursor({ aggregate, pipeline: [{ $match }, { $count: 'count' }] }),
    aggregate: (...stages: BsonDocument[]) => new Cursor({ aggregate, pipeline: stages.flat() }),
  };
}

/**
 * Creates a `mongosh` constructor such as `ISODate`. It requires an argument, because defaults such as the current time
 * aren't deterministic.
 */
function constructorOf(field: string, example: string): (value?: string | number) => BsonDocument {
  return function (value) {
    if (value === undefined) throw new Error(`missing argument: expected a call such as ${example}`);
    return { [field]: field === '$date' ? value : String(value) };
  };
}

const date = constructorOf('$date', "ISODate('2030-01-31'). The current time is '$$NOW' within $expr");

const GLOBALS = {
  db: new Proxy({}, { get: (_db, name) => (name === 'getCollection' ? getCollection : getCollection(String(name))) }),
  ObjectId: constructorOf('$oid', "ObjectId('65f…')"),
  UUID: constructorOf('$uuid', "UUID('3b24…')"),
  Long: constructorOf('$numberLong', "Long('7')"),
  Decimal128: constructorOf('$numberDecimal', "Decimal128('9.99')"),
  ISODate: date,
  Date: Object.assign(date, { now: date }),
  // `Math.random` would make queries nondeterministic.
  Math: undefined,
};
