/** Servers to test against, as nodes of a scenario: PostgreSQL, Redis, NATS, Kafka, SMTP and a load balancer. */
export { kafkaServer, loadBalancer, natsServer, postgresServer, redisServer, smtpServer } from '@barksim/servers';
