/** Servers to test against, as nodes of a scenario: databases, etcd, NATS, Kafka, SMTP and a load balancer. */
export {
  etcdServer,
  kafkaServer,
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
