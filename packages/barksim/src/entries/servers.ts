/** Servers to test against, as nodes of a scenario: PostgreSQL, Redis, NATS, Kafka and a load balancer. */
export { kafkaServer, loadBalancer, natsServer, postgresServer, redisServer } from '@barksim/servers';
