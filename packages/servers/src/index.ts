/** Servers to use in a scenario's `nodes`. All but the mail server and the load balancer are real Linux programs. */
export { cachedBuild } from './builds/cached-build.ts';
export { etcdServer } from './clusters/etcd-server.ts';
export { natsServer } from './clusters/nats-server.ts';
export type { Migration, SqlOptions } from './images/database-options.ts';
export { mongoServer } from './mongo/mongo-server.ts';
export type { MongoOptions } from './mongo/options.ts';
export type { PostgresOptions } from './postgres/options.ts';
export { mysqlServer } from './mysql/mysql-server.ts';
export type { MysqlOptions } from './mysql/options.ts';
export { postgresServer } from './postgres/postgres-server.ts';
export type { ServerPlace } from './supervised/launch.ts';
export { linuxClient } from './linux/linux-client.ts';
export { linuxServer, type LinuxServerOptions } from './linux/linux-server.ts';
export { redisServer, type RedisOptions } from './redis/redis-server.ts';
export { redisSentinel } from './redis/sentinel.ts';
export { loadBalancer } from './load-balancer/load-balancer.ts';
export { smtpServer } from './smtp/smtp-server.ts';
