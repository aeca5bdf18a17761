/**
 * An MQTT broker between a publisher and a subscriber that lose their connections. MQTT promises that messages with
 * quality of service 2 arrive exactly once.
 */
import { defineScenario, eventually } from '@barksim/authoring';
import type { Scenario } from '@barksim/sim-core';
import { nodeProcess } from '../../src/index.ts';

const broker = (env = {}) => nodeProcess(new URL('broker.ts', import.meta.url), { env });
const client = (name: string) => nodeProcess(new URL(`${name}.ts`, import.meta.url), { waitFor: ['broker:1883'] });

export const aedes: Scenario = defineScenario({
  name: 'test/aedes-qos2',
  nodes: { broker: broker({ PATCHED: '1' }), publisher: client('publisher'), subscriber: client('subscriber') },
  duration: '60s',
  faults: ['partition', 'connection-reset'],
  bugs: { 'aedes-persistence 11.0.0': { broker: broker() } },
  checks: [
    eventually('every message arrives exactly once', (_nodes, { history }) => {
      const completed = (f: string) =>
        history.operations.filter(({ operation, outcome }) => (operation as Call).f === f && outcome === 'ok');
      const received = completed('receive').map(({ result }) => result);
      const repeated = received.find((value, at) => received.indexOf(value) !== at);
      if (repeated !== undefined) return `message ${repeated} arrived twice`;
      const subscribedAtMicros = completed('subscribe')[0]?.returnedAtMicros ?? Infinity;
      const lost = completed('publish')
        .filter(({ invokedAtMicros }) => invokedAtMicros > subscribedAtMicros)
        .map(({ operation }) => (operation as Call).value)
        .find((value) => !received.includes(value));
      return lost === undefined || `message ${lost} was acknowledged, but never arrived`;
    }),
  ],
});

interface Call {
  readonly f: string;
  readonly value?: number;
}
