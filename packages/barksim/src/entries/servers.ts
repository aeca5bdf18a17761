/** Servers to test against, as nodes of a scenario: Redis, memcached, NATS, Kafka and a load balancer. */
export * from '@barksim/servers';
