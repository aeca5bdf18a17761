import { defineScenario, nodeProcess, stub, type ProcessOptions, type Scenario } from 'barksim';

// When idle, kafkajs polls its empty queue every millisecond. Disabling that eliminates most of a run's events.
const IDLE = {
  'kafkajs/src/network/requestQueue/index.js': {
    '(!this.throttleCheckTimeoutId)': '(!this.throttleCheckTimeoutId && this.pending.length > 0)',
  },
};

/** Moves every fault to the broker. Truncated requests are harmless and would only clutter the story. */
const withBrokerFaultsOnly = (base: Scenario): Scenario => ({
  ...base,
  draw(streams) {
    const plan = base.draw(streams);
    return { ...plan, faults: plan.faults.map((fault) => ({ ...fault, nodes: ['kafka'] })) };
  },
});

const scenario = (name: string, patch?: ProcessOptions['patch']): Scenario =>
  defineScenario({
    name,
    nodes: {
      // The same bug can also crash the process, but this scenario is looking for a consumer that hangs.
      consumer: nodeProcess(new URL('consumer.mjs', import.meta.url), {
        waitFor: ['kafka:9092'],
        onError: 'restart',
        patch: { ...IDLE, ...patch },
      }),
      kafka: stub(nodeProcess(new URL('broker.mjs', import.meta.url))),
    },
    faults: { kinds: ['connection-reset'], orderedMessages: true },
    duration: '100s',
  });

export const published = withBrokerFaultsOnly(scenario('kafkajs'));

export const control = withBrokerFaultsOnly(
  scenario('kafkajs/control', {
    'kafkajs/src/network/connection.js': {
      'onConnect = () => {': 'onConnect = () => { this.chunks = []; this.bytesBuffered = 0; this.bytesNeeded = 4;',
    },
  }),
);
