/** Servers to test against, as nodes of a scenario: PostgreSQL, Redis, memcached, NATS, Kafka and a load balancer. */
export * from '@barksim/servers';
