/** Servers that you can add to a scenario as nodes: databases, etcd, NATS, SMTP and a load balancer. */
export {
  cachedBuild,
  etcdServer,
  linuxClient,
  linuxServer,
  loadBalancer,
  mongoServer,
  mysqlServer,
  natsServer,
  postgresServer,
  redisSentinel,
  redisServer,
  smtpServer,
} from '@barksim/servers';
