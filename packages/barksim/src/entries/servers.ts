/** Servers to test against, as nodes of a scenario: Redis, memcached, NATS and Kafka. */
export * from '@barksim/servers';
