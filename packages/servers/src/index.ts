/** Servers to test against: groups for `nodes` in a scenario. All but the mail server and the load balancer are real. */
export { etcdServer, type EtcdOptions } from './clusters/etcd-server.ts';
export { natsServer, type NatsOptions } from './clusters/nats-server.ts';
export type { DatabaseOptions, Migration, SqlChecks, SqlOptions } from './images/database-options.ts';
export { mongoServer } from './mongo/mongo-server.ts';
export type { MongoChecks, MongoOptions } from './mongo/options.ts';
export type { PostgresOptions } from './postgres/options.ts';
export { mysqlServer } from './mysql/mysql-server.ts';
export type { MysqlOptions } from './mysql/options.ts';
export { postgresServer } from './postgres/postgres-server.ts';
export type { ServerPlace } from './supervised/launch.ts';
export { linuxServer, type LinuxServerOptions } from './linux/linux-server.ts';
export { redisServer, type RedisOptions } from './redis/redis-server.ts';
export { redisSentinel, type SentinelOptions } from './redis/sentinel.ts';
export type { ServerFailures } from './process/failures.ts';
export { loadBalancer, type LoadBalancerOptions } from './load-balancer/load-balancer.ts';
export type { InstallationOptions } from './supervised/installation.ts';
export type { SmtpOptions } from './smtp/contract.ts';
export { smtpServer } from './smtp/smtp-server.ts';
