/** Runs a scenario's MongoDB query checks. */
import { withoutGuards } from '@barksim/sim-core/internal';
import { describeResult, documentsOf, errorOf, type BsonDocument } from '@barksim/wire/mongo';
import type { CheckAnswer, CheckQuery } from '../sessions/query-checks.ts';
import { ONE_BATCH, type Monitor } from './monitor.ts';
import { listCollections, listFields } from './query-names.ts';
import { parseQuery, type Aggregation } from './shell-query.ts';

/** Error codes for a shutdown, a step-down, a killed query or a dropped collection. */
const UNAVAILABLE = new Set([91, 134, 175, 189, 246, 10_107, 11_600, 11_601, 11_602, 13_435, 13_436]);

export function parseCheck(text: string): CheckQuery<Aggregation> {
  const query = withoutGuards(() => parseQuery(text));
  const words = new Set([query.aggregate.toLowerCase(), ...text.toLowerCase().match(/[a-z_]\w*/g)!]);
  const expected = `no documents from: ${text.trim().replaceAll(/\s+/g, ' ')}`;
  return { query, expected, about: { type: 'query', names: [...words] } };
}

export class CheckReader {
  /**
   * Whether checks use the `majority` read concern. Turned off once a client uses another write concern. That way,
   * checks see each write as soon as it is acknowledged, and a violation is blamed on the write that caused it.
   */
  isMajority: boolean;
  /** Whether each collection and field that the checks read has ever existed. Keys look like `the field jobs.due`. */
  readonly hasExisted: Map<string, boolean>;
  readonly #monitor: Monitor;
  readonly #database: string;

  /** `previous` is the reader from before the node restarted. */
  constructor(monitor: Monitor, database: string, isMajority: boolean, previous: CheckReader | undefined) {
    this.hasExisted = new Map(previous?.hasExisted);
    this.#monitor = monitor;
    this.#database = database;
    this.isMajority = isMajority;
  }

  answer(query: Aggregation): CheckAnswer {
    const reply = this.#ask({ ...query, readConcern: { level: this.isMajority ? 'majority' : 'local' } });
    const error = reply && errorOf(reply);
    if (reply === undefined || UNAVAILABLE.has(error?.code ?? 0)) return { type: 'no-reply' };
    if (error !== undefined) {
      // If the server can plan the query, the failure must have been caused by the data.
      const isValid = errorOf(this.#ask({ ...query, explain: true }) ?? {}) === undefined;
      return { type: isValid ? 'data' : 'invalid', problem: `fails with ${describeResult(reply)}` };
    }
    const [absent] = listCollections(query).filter((name) => !this.#lookForCollection(name));
    if (absent !== query.aggregate) this.#lookForFields(query);
    if (documentsOf(reply)?.length !== 0) return { type: 'rows', rows: describeResult(reply) };
    if (absent === undefined) return { type: 'no-rows' };
    const remedy = `If the name is right, create it with "${absent}": [] in \`documents\``;
    return { type: 'absent', problem: `reads the collection ${absent}, which does not exist. ${remedy}` };
  }

  #ask(command: BsonDocument): BsonDocument | undefined {
    return this.#monitor.ask(this.#database, { ...command, cursor: ONE_BATCH });
  }

  #lookForCollection(name: string): boolean {
    return this.#lookFor(`the collection ${name}`, { listCollections: 1, nameOnly: true, filter: { name } });
  }

  #lookForFields({ aggregate, pipeline }: Aggregation): void {
    for (const field of new Set(listFields(pipeline))) {
      const stages = [{ $match: { [field]: { $exists: true } } }, { $limit: 1 }, { $count: 'count' }];
      this.#lookFor(`the field ${aggregate}.${field}`, { aggregate, pipeline: stages });
    }
  }

  /** Whether the collection or field `key` has ever existed. Runs `command` to look for it, unless already found. */
  #lookFor(key: string, command: BsonDocument): boolean {
    if (this.hasExisted.get(key) === true) return true;
    const found = this.#monitor.list(this.#database, command);
    if (typeof found === 'string') return false;
    this.hasExisted.set(key, found.length > 0);
    return found.length > 0;
  }
}
