/** Tests that a name that doesn't refer to anything is a usage error. */
import { NO_FAULTS, runSeed, ScenarioError, type RandomStream, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { always, defineScenario, eventually, group, program } from '../src/index.ts';

const server = program({ start: () => ({}), on: { ping() {} } });
const client = program({
  start(node) {
    node.send(node.find('server1'), { type: 'ping' });
    return {};
  },
});
const nodes = { server: group(server, { count: 2, versions: { next: server } }), client };

const define = (options: object): Scenario => defineScenario({ name: 'names', nodes, faults: [], ...options });
const crash = (...targets: unknown[]) => ({ kind: 'crash', nodes: targets, at: 1e6, until: 2e6 });
const withRole = (leader: (nodes: any) => unknown) => ({ faults: { kinds: [crash('leader')], roles: { leader } } });

function errorOf(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    expect(error).toBeInstanceOf(ScenarioError);
    return (error as Error).message;
  }
  return 'no error';
}

describe('before the first run, a scenario rejects', () => {
  it.each<[string, object]>([
    ["unknown node or role 'clients' in faults[0]; did you mean client?", { faults: [crash('clients')] }],
    ['expected microseconds, not seconds', { faults: [{ ...crash('client'), at: 3, until: 4 }] }],
    ['unknown node 3 in faults[0]: expected 0 to 2', { faults: [crash(3)] }],
    ["unknown node or role 'x' in faults.draw()[0]", { faults: { draw: () => [crash('x')] } }],
    ["unknown group 'servers' in `faults.on`", { nodes: () => nodes, faults: { on: ['servers'] } }],
    ["unknown group 'servers' in the bug", { nodes: () => nodes, bugs: { slow: { servers: server } } }],
    ["unknown group 'servers' in a check or a role", withRole(({ servers }) => servers[0])],
    ["unknown group 'servers' in `explore.nodes`", { explore: { nodes: { servers: 1 } } }],
    ["unknown group 'servers' in `explore.relevant`", { explore: { relevant: { servers: () => 0 } } }],
    ['unknown node server1 in `faults.budget`', { faults: { budget: { limits: [{ nodes: ['server1'] }] } } }],
    [
      "unknown message type 'pign' in faults[0]; did you mean ping?",
      { faults: [{ kind: 'call-fault', nodes: ['client'], action: 'fail', call: 'pign', at: 0 }] },
    ],
    [
      "unknown kind or role 'crsh' in the `rules.disable` entry 'faults/take-effect:crsh'",
      { rules: { disable: ['faults/take-effect:crsh'] } },
    ],
    [
      "unknown check 'is dome' in the `rules.disable` entry 'checks/run:is dome'; did you mean is done?",
      { checks: [eventually('is done', () => true)], rules: { disable: ['checks/run:is dome'] } },
    ],
  ])('%s', (message, options) => {
    const error = errorOf(() => define(options).hasClients);
    expect(error).toContain(message);
    expect(error).toMatch(/\(names\.test\.ts:\d+\)$/);
  });
});

describe('the fault-free run rejects', () => {
  const upgrade = { kind: 'kill', nodes: ['server1'], version: 'nxt', at: 1 };
  const trigger = { when: 'sends:ping', nodes: [2], fault: { kind: 'kill', nodes: ['it'], version: 'nxt' } };
  const drawn = { settings: null, faults: [], triggers: [trigger], requiresFaults: true };

  it.each<[string, object]>([
    ["unknown group 'clients' in a check", { checks: [always('up', ({ clients }) => clients?.isUp ?? true)] }],
    ["the role 'leader' threw TypeError", withRole(({ server: all }) => all[7].id)],
    ["the role 'leader' returned a list", withRole(({ server: all }) => all)],
    ["version is 'nxt', but server1 only has these versions: next", { faults: [upgrade] }],
    ["triggers[0].fault.version is 'nxt'", { faults: { draw: () => drawn } }],
    ["unknown node 'server1' in node.find()", { nodes: { client } }],
  ])('%s', (message, options) => {
    expect(errorOf(() => runSeed(define(options), NO_FAULTS))).toContain(message);
  });
});

it('a group that exists only for some settings is a valid name in every run', () => {
  const scenario = define({
    settings: (random: RandomStream) => ({ hasCache: random.chance(200_000) }),
    nodes: ({ hasCache }: { hasCache: boolean }) => ({ ...nodes, ...(hasCache && { cache: server }) }),
    faults: { kinds: ['pause'], on: ['server', 'cache'] },
    checks: [always('the cache is a node', ({ cache }) => cache === undefined || cache.id === 3)],
  });
  const reports = Array.from({ length: 12 }, (_, seed) => runSeed(scenario, String(seed)));
  expect(new Set(reports.map(({ plan }) => plan.settings.hasCache)).size).toBe(2);
  expect(reports.flatMap(({ violations }) => violations)).toEqual([]);
});
