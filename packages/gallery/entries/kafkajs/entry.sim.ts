import { defineScenario, nodeProcess, stub, type ProcessOptions, type Scenario } from 'barksim';

// An idle kafkajs checks its empty queue every millisecond. Both scenarios do without that, which saves most events.
const IDLE = {
  'kafkajs/src/network/requestQueue/index.js': {
    '(!this.throttleCheckTimeoutId)': '(!this.throttleCheckTimeoutId && this.pending.length > 0)',
  },
};

/** Only replies of Kafka break. A broken request does no harm, and would distract from the story. */
const breakingReplies = (base: Scenario): Scenario => ({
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
      // The same defect can also end the process. This scenario looks for a consumer that hangs.
      consumer: nodeProcess(new URL('consumer.mjs', import.meta.url), {
        waitFor: ['kafka:9092'],
        onError: 'restart',
        patch: { ...IDLE, ...patch },
      }),
      kafka: stub(nodeProcess(new URL('broker.mjs', import.meta.url))),
    },
    faults: ['connection-reset'],
    duration: '100s',
    network: { fifo: true },
  });

export const published = breakingReplies(scenario('kafkajs'));

export const control = breakingReplies(
  scenario('kafkajs/control', {
    'kafkajs/src/network/connection.js': {
      'onConnect = () => {': 'onConnect = () => { this.chunks = []; this.bytesBuffered = 0; this.bytesNeeded = 4;',
    },
  }),
);
