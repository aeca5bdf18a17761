/** Queries a real database as it was at the current event. */
import { ContractError } from '@barksim/sim-core';
import { CommandError, type Command } from '../command.ts';

export const query: Command = {
  names: ['query', 'sql'],
  usage: 'query [node] <text>',
  group: 'inspection',
  summary: 'run SQL, or a command of Redis, in the real database as it is now',
  details: [
    'The query sees what has been committed, and does not change the run. It needs the installed server.',
    'The node is optional if the scenario has one database.',
  ],
  examples: ['query select * from account', 'query cache GET user:1'],
  run({ cursor }, [first], line) {
    const databases = cursor.world.nodes.filter(({ nodeKind }) => nodeKind.inspector.query !== undefined);
    const named = databases.find(({ name }) => name === first);
    const node = named ?? databases[0];
    const text = line.replace(named === undefined ? /^\s*\S+/ : /^\s*\S+\s+\S+/, '').trim();
    if (node === undefined)
      throw new CommandError('no node is a real database: expected postgresServer() or redisServer({ real: true })');
    if (text === '' || (named === undefined && databases.length > 1))
      throw new CommandError(
        `expected a query, after one of the nodes ${databases.map(({ name }) => name).join(', ')}`,
      );
    if (!node.isUp)
      throw new CommandError(`${node.name} is down: go to an event before its crash, or after its restart`);
    try {
      return node.nodeKind.inspector.query!(node.state, text).map(cursor.world.secrets.mask);
    } catch (error) {
      throw error instanceof ContractError ? new CommandError(error.message) : error;
    }
  },
};
