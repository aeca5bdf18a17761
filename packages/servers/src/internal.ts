/** For the command line: temporary servers, confined commands, and `--maelstrom`. Not public. */
export { confineCommand } from './confinement/confine-command.ts';
export { ProjectCopy, withWorkspace } from './confinement/project-copy.ts';
export { LiveServer, wallMillis } from './live/live-server.ts';
export type { LiveDatabaseSetup, LiveRedisSetup, LiveSetup } from './live/live-setup.ts';
export { MAELSTROM_FAULTS, MAELSTROM_WORKLOADS, maelstromScenario } from './maelstrom/maelstrom-scenario.ts';
export { readCollections } from './mongo/collections.ts';
export { Monitor as MongoMonitor } from './mongo/monitor.ts';
export { Administrator as MysqlAdministrator } from './mysql/administrator.ts';
export { quoteName as quoteMysqlName, quoteText as quoteMysqlText } from './mysql/dialect.ts';
export { createUser as createMysqlUser } from './mysql/setup.ts';
export { quoteName as quotePostgresName } from './postgres/setup.ts';
export { withDefaultUser as withDefaultRedisUser } from './redis/redis-protocol.ts';
export type { Mail } from './smtp/mail.ts';
export type { LiveSmtpSetup } from './smtp/smtp-server.ts';
export { addNodeLaunch, type PreparedServer } from './supervised/launch.ts';
export { createServerDirectory, inheritedVariables, removeTree } from './supervised/server-directory.ts';
export { ServerError } from './supervised/server-error.ts';
