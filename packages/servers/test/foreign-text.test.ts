/** A failure file must not be able to inject strings into a real server. These tests don't need one installed. */
import { describe, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { simplifySettings } from '@barksim/authoring/protocols';
import { adaptFailure } from '@barksim/fuzzer';
import { SeededStreams, type Failure, type Plan, type Scenario } from '@barksim/sim-core';
import { loadBalancer, postgresServer, redisServer } from '../src/index.ts';

function scenarioWith(db: ReturnType<typeof postgresServer>): Scenario {
  return defineScenario({
    name: 'levels',
    faults: { kinds: [], simplifications: simplifySettings([(settings) => ({ ...settings, level: 'default' })]) },
    settings: (random) => ({
      level: random.pick(['read committed', 'serializable']),
      tenant: `t${random.int(0, 1e9)}`,
      limit: random.int(1, 5),
      order: [{ by: random.pick(['name', 'id']) }],
    }),
    nodes: { db },
  });
}

const scenario = scenarioWith(postgresServer());
const settingsOf = (seed: string): object => scenario.drawSettings!(new SeededStreams(seed)).settings;

function failureWith(settings: object, plan: Partial<Plan> = {}): Failure {
  return {
    scenario: 'levels',
    seed: 'shrunk',
    failingSeed: { seed: 'found' },
    options: { untilMicros: 1, bug: null, strict: false },
    nodeNames: ['db'],
    plan: { settings: { ...settingsOf('shrunk'), ...settings }, faults: [], ...plan },
    violation: { property: 'fails', expected: '', seen: '', eventIndex: 1, atMicros: 1, nodes: [] },
    events: 1,
    simulatedMicros: 1,
    fingerprint: '0'.repeat(16),
  };
}

describe('a failure with a real server', () => {
  it.each([
    ['the settings of its seed', {}],
    ['the settings of the seed that found it', settingsOf('found')],
    ['the settings of a seed that the shrinker tries', settingsOf('999')],
    ['simplified settings', { level: 'default' }],
    ['another number', { limit: 99 }],
    ['another string that the scenario draws', { order: [{ by: 'name' }, { by: 'id' }] }],
  ])('may have %s', (_name, settings) => {
    expect(() => adaptFailure(scenario, failureWith(settings))).not.toThrow();
  });

  it.each<[string, Failure]>([
    ['settings.level = "serializable; copy"', failureWith({ level: 'serializable; copy' })],
    ['settings.limit = "1; copy"', failureWith({ limit: '1; copy' })],
    ['settings.limit = "serializable"', failureWith({ limit: 'serializable' })],
    ['settings.level[] = "copy"', failureWith({ level: ['copy'] })],
    ['settings.order[]["; copy"]', failureWith({ order: [{ '; copy': 1 }] })],
    ['inputs[].node', failureWith({}, { inputs: [{ node: 'db', atMicros: 0, timer: { type: 'copy' } }] })],
  ])('must not have %s', (text, failure) => {
    expect(() => adaptFailure(scenario, failure)).toThrow(`the scenario never generates ${text},`);
  });

  it('is refused for Redis too, but not for the load balancer, which is simulated', () => {
    const failure = failureWith({ level: 'CONFIG SET dir /' });
    expect(() => adaptFailure(scenarioWith(redisServer()), failure)).toThrow('never generates');
    expect(() => adaptFailure(scenarioWith(loadBalancer('db:80')), failure)).not.toThrow();
  });
});
