/** Queries a real database as it was at the current event. */
import { ContractError } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';
import { CommandError, type Command } from '../command.ts';

export const query: Command = {
  usage: 'query [node] <text>',
  shortForms: ['sql'],
  maxWords: Infinity,
  summary: 'run a SQL, MongoDB or Redis query against the real database at the current event',
  details: [
    'The query sees committed data and does not change the run. The database server must be installed.',
    'You only need to name the node if several databases use the same query language.',
  ],
  examples: ['query select * from account', 'query db.accounts.find()', 'query cache GET user:1'],
  run({ cursor }, [first], line) {
    const databases = cursor.world.nodes.filter(({ nodeKind }) => nodeKind.inspector.query !== undefined);
    if (databases.length === 0)
      throw new CommandError('this run has no real database, such as postgresServer() or redisServer()');
    const named = databases.find(({ name }) => name === first);
    const text = line.replace(named === undefined ? /^\s*\S+/ : /^\s*\S+\s+\S+/, '').trim();
    if (text === '') throw new CommandError('expected a query, such as `query select * from account`');
    const node = named ?? chooseDatabase(databases, text);
    if (!node.isUp)
      throw new CommandError(`${node.name} is down: go to an event before its crash, or after its restart`);
    try {
      return node.nodeKind.inspector.query!(node.state, text).map(cursor.world.results.secrets.mask);
    } catch (error) {
      throw error instanceof ContractError ? new CommandError(error.message) : error;
    }
  },
};

/** Returns the only database, or the only one that understands the query's language. */
function chooseDatabase(databases: World['nodes'], text: string): World['nodes'][number] {
  const fitting = databases.filter(({ nodeKind }) => nodeKind.inspector.isQuery?.(text));
  const candidates = fitting.length > 0 ? fitting : databases;
  if (candidates.length === 1) return candidates[0]!;
  throw new CommandError(`expected one of the nodes ${candidates.map(({ name }) => name).join(', ')} before the query`);
}
