import { defineScenario, eventually, linearizable, progress, type Check, type Scenario } from '@barksim/authoring';
import { keyValue } from '@barksim/checkers';
import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import { findDifference } from '../../src/raft-servers/difference.ts';
import { raftServers, type DrawOperation, type Machine } from '../../src/raft-servers/index.ts';

type Operation = { type: 'put'; key: string; value: string } | { type: 'get'; key: string } | { type: 'size' };
type Store = Machine<{ values: Map<string, any> }, Operation>;

const STORE: Store = {
  initial: { values: new Map() },
  apply: { put: ({ values }, { key, value }) => void values.set(key, value) },
  read: { get: ({ values }, { key }) => values.get(key), size: ({ values }) => values.size },
};

const putOrGet: DrawOperation<Operation> = (random, id, name) => {
  const key = random.pick(['x', 'y']);
  return random.chance(600_000) ? { type: 'put', key, value: `${name}-${id}` } : { type: 'get', key };
};

function scenarioOf(changes: Partial<Store>, draw = putOrGet, property: Check = linearizable()): Scenario {
  const servers = raftServers({ ...STORE, ...changes });
  const nodes = { server: [3, servers], client: [2, servers.clients(draw)] } as const;
  return defineScenario({ name: 'store', nodes, checks: [servers.kit, property], duration: '1s', faults: [] });
}

const violationOf = (scenario: Scenario) => runSeed(scenario, 'no-faults').violations[0];
const withPut = (put: NonNullable<Store['apply']['put']>): Scenario => scenarioOf({ apply: { put } });

describe('a correct machine', () => {
  it.each([
    [1, sized(1, 20)],
    [3, sized(4, 300)],
    [5, sized(1, 100)],
  ])('survives the default faults with %i servers declared between two client groups', (count, seeds) => {
    const servers = raftServers(STORE, { group: 'n', snapshotAfterEntries: 10, trailingEntries: 2 });
    const scenario = defineScenario({
      name: 'store',
      nodes: {
        before: [2, servers.clients(putOrGet)],
        n: [count, servers],
        after: servers.clients(() => ({ type: 'size' })),
      },
      checks: [
        servers.kit,
        eventually('takes snapshots', ({ n }) => n.some(({ state }) => state.snapshotIndex > 0)),
        linearizable(),
        progress(),
      ],
    });
    for (let seed = 0; seed < seeds; seed += 1)
      expect(runSeed(scenario, `${seed}`)).toMatchObject({ verdict: 'pass', violations: [] });
  });

  it('keeps its Maps and Sets when a snapshot is sent in chunks', () => {
    const servers = raftServers(
      { ...STORE, initial: { values: new Map([['tags', new Set(['a'])]]) } },
      { snapshotAfterEntries: 5, trailingEntries: 0, snapshotChunkBytes: 100 },
    );
    const scenario = defineScenario({
      name: 'store',
      nodes: { server: [3, servers], client: [2, servers.clients(putOrGet)] },
      checks: [servers.kit, linearizable()],
      duration: '2s',
      faults: [{ kind: 'crash', at: 1_000, until: 1_000_000, nodes: [0] }],
    });
    const { violations, coverage } = runSeed(scenario, '0');
    expect(violations).toEqual([]);
    expect(coverage).toHaveProperty('raft/snapshot-chunks-complete');
  });

  it('may store and modify its operations, and return parts of its state', () => {
    const scenario = withPut(({ values }, operation) => {
      values.set(operation.key, operation);
      operation.value += '!';
      return values;
    });
    expect(runSeed(scenario, 'no-faults', { strict: true }).violations).toEqual([]);
  });

  it('may depend on the order of its keys', () => {
    const touch: Store['apply']['put'] = ({ values }, { key }) => {
      values.delete(key);
      values.set(key, 1);
    };
    const order: Store['read'] = { ...STORE.read, get: ({ values }) => [...values.keys()].join() };
    expect(violationOf(scenarioOf({ apply: { put: touch }, read: order }))).toBeUndefined();
  });

  it('is linearizable against a built-in model', () => {
    expect(violationOf(scenarioOf({}, putOrGet, linearizable(keyValue())))).toBeUndefined();
  });
});

describe('a faulty machine', () => {
  it('violates a built-in model', () => {
    const apply: Store['apply'] = {
      put: ({ values }, { key, value }) => void (values.has(key) || values.set(key, value)),
    };
    expect(violationOf(scenarioOf({ apply }, putOrGet, linearizable(keyValue())))?.property).toBe('linearizable');
  });

  it('is caught reading the clock', () => {
    expect(violationOf(withPut(() => Date.now()))?.seen).toMatch(
      /put\(key: .*\) is not deterministic: it calls Date\.now/,
    );
  });

  it('is caught keeping a counter outside its state', () => {
    let count = 0;
    const { seen } = violationOf(withPut(({ values }) => void values.set('id', (count += 1))))!;
    expect(seen).toContain('state.values.get("id") is 1, but 2 if it runs on a copy');
  });

  it('is caught modifying an object that appears twice in its state', () => {
    const scenario = withPut(({ values }) => {
      if (values.size === 0) values.set('a', { count: 0 }).set('b', values.get('a'));
      else values.get('a').count += 1;
    });
    expect(violationOf(scenario)?.seen).toContain('state.values.get("b").count is 1, but 0');
  });

  it('is caught when servers diverge, even if each passes the determinism check', () => {
    let calls = 0;
    expect(violationOf(withPut(({ values }) => void values.set('pair', calls++ >> 1)))).toMatchObject({
      property: 'replicas agree',
      harm: 'disagreement',
      seen: expect.stringMatching(
        /^after entry \d+, state\.values\.get\("pair"\) is \d+ on server\d, and \d+ on server\d$/,
      ),
    });
  });

  it('is caught changing its state during a read', () => {
    const { seen } = violationOf(scenarioOf({ read: { get: ({ values }) => void values.set('reads', 1) } }))!;
    expect(seen).toMatch(/the read get\(key: "."\) changes state\.values\.get\("reads"\) from undefined to 1/);
  });

  it('is reported with the operation that threw', () => {
    const scenario = withPut(() => {
      throw new RangeError('full');
    });
    expect(violationOf(scenario)?.seen).toMatch(/put\(key: .*\) throws RangeError: full\. Every server crashes/);
  });

  it('is reported with the value that is not plain data', () => {
    expect(() => violationOf(withPut(async () => {}))).toThrow("the result of 'put' is a Promise");
    expect(() => violationOf(withPut(({ values }) => void values.set('a', /a/)))).toThrow(
      `after 'put', state.values.get("a") is a RegExp`,
    );
  });
});

describe('bad input', () => {
  it.each([
    [{ initial: 0 }, '`initial` in raftServers() is 0; expected an object'],
    [{ initial: { at: new Date(0) } }, 'initial.at is a Date'],
    [{ apply: () => {} }, '`apply` in raftServers() is a function; expected a function for each operation'],
    [{ reads: {} }, "unknown option 'reads' in raftServers(); did you mean read?"],
    [{ read: STORE.apply }, "'put' is in both"],
  ])('%o is rejected', (changes, message) => {
    expect(() => raftServers({ ...STORE, ...changes } as never)).toThrow(message);
  });

  it('produces errors that list the expected options, operations and group', () => {
    expect(() => raftServers(STORE, { clusterSize: 3 } as never)).toThrow("unknown option 'clusterSize'");
    expect(() => raftServers(STORE, { heartbeatMicro: 3 } as never)).toThrow('did you mean heartbeatMicros?');
    expect(() => raftServers(STORE, { trailingEntries: -1 })).toThrow('is -1; expected an integer >= 0');
    expect(() => violationOf(scenarioOf({}, () => ({ type: 'toString' }) as never))).toThrow('put, get, size');
    const misplaced = defineScenario({ name: 'store', nodes: { n: [3, raftServers(STORE)] } });
    expect(() => violationOf(misplaced)).toThrow("Name the server group 'server'");
  });
});

it.each([
  [{ a: [1, new Set([2])] }, { a: [1, new Set([2])] }, undefined],
  [[1, 2], [1], { path: 'state[1]', one: '2', other: 'undefined' }],
  [
    { a: 1, b: 2 },
    { b: 2, a: 1 },
    { path: 'state', one: '{"a":1,"b":2}', other: '{"b":2,"a":1}' },
  ],
])('the difference between %o and %o is %o', (one, other, difference) => {
  expect(findDifference(one, other, 'state')).toEqual(difference);
});
