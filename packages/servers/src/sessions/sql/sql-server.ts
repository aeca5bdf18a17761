/** Wraps a SQL server for use in a scenario's `nodes`. */
import type { NodeProcess } from '@barksim/services/internal';
import { looksLikeSql } from '@barksim/wire';
import type { SqlOptions } from '../../images/database-options.ts';
import type { ListenOptions } from '../../process/listen.ts';
import type { ServerSetup } from '../../supervised/launch.ts';
import { realServer } from '../../relay/real-server.ts';
import { withDatabaseProperties } from '../properties.ts';
import type { CheckedServer } from '../query-checks.ts';
import type { Dialect } from './dialect.ts';
import { checkQueriesOf } from './sql-checks.ts';
import { SqlProtocol } from './sql-protocol.ts';

interface SqlServerParts {
  readonly dialect: Dialect;
  readonly Protocol?: typeof SqlProtocol;
  readonly listening: ListenOptions;
  readonly describe: () => ServerSetup;
  readonly checks: Pick<CheckedServer, 'database' | 'locate'> & Record<'always' | 'eventually', SqlOptions['always']>;
}

export function sqlServer({
  dialect,
  listening,
  describe,
  checks,
  Protocol = SqlProtocol,
}: SqlServerParts): NodeProcess {
  const watched = { ...checks, always: checkQueriesOf(checks.always), eventually: checkQueriesOf(checks.eventually) };
  const server = realServer({
    listening,
    describe,
    createProtocol: (link, host, previous) =>
      new Protocol({ ...watched, dialect, port: listening.port }, link, host, previous),
    protocolOptions: watched,
    isQuery: looksLikeSql,
    isDatabase: true,
  });
  return withDatabaseProperties(server, watched);
}
