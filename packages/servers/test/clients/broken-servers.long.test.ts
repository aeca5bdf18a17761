/** Runs every ready-made client and check against the same broken servers, without faults. */
import * as barksim from '@barksim/authoring';
import { keyValue } from '@barksim/checkers';
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { SECOND, type Scenario } from '@barksim/sim-core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import * as programs from '../../src/linux/linux-program.ts';
import { maelstromScenario } from '../../src/maelstrom/maelstrom-scenario.ts';
import { ERROR_CODES } from '../../src/maelstrom/protocol.ts';
import { answering, scriptedSetup } from '../scripted/scripted-server.ts';
import { BEHAVIORS, serve, startServer, type DataType } from './broken-servers.mjs';
import { scenarios as httpScenarios } from './http.sim.ts';

type ScenarioFor = (behavior: string) => Scenario;

const REQUESTS = ['get', 'put', 'read', 'write', 'cas', 'add', 'enqueue', 'dequeue', 'acquire', 'release', 'txn'];
const TO_SERVER = {
  request: (request: any, node: barksim.Node): [number, any] => [node.find('server'), request],
  answers: { answer: (message: any) => message },
};

function stateMachines(type: DataType, clients: (options: any) => barksim.Program<any, any>, check: barksim.Check) {
  return (behavior: string): Scenario => {
    function handle(state: object, { type: f, id, ...fields }: any, from: number, node: barksim.Node): void {
      const result = serve(type, behavior, state, { f, ...fields });
      const outcome = result === 'refused' ? 'refused' : 'ok';
      node.send(from, { type: 'answer', id, result, outcome: result === 'busy' ? 'retry' : outcome });
    }
    const on = Object.fromEntries(REQUESTS.map((request) => [request, handle]));
    const server = barksim.program<any, any>({ start: () => startServer(type), on });
    const client = clients(TO_SERVER);
    const nodes = { server, client: [3, client] as const };
    return barksim.defineScenario({ name: 'clients', nodes, faults: [], duration: '500ms', checks: [check] });
  };
}

/** `field` is the name of the result in a reply. */
function maelstrom(type: DataType, workload: string, field: string): ScenarioFor {
  function reply(behavior: string, state: object, { type: f, key, from, ...fields }: any): object {
    const value = fields.to ?? fields.value ?? fields.delta ?? fields.message ?? fields.echo;
    if (f === 'init' || f === 'topology') return {};
    const result = serve(type, behavior, state, { f, key, value, expected: from });
    if (result === 'refused') return { type: 'error', code: 11 };
    if (result === false) return { type: 'error', code: 22 };
    return f === 'read' && result === null ? { type: 'error', code: ERROR_CODES.keyDoesNotExist } : { [field]: result };
  }
  return (behavior) => {
    const setup = scriptedSetup(() => {
      const state = startServer(type);
      return answering((line) => {
        const { src, dest, body } = JSON.parse(line);
        const answer = { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...reply(behavior, state, body) };
        return `${JSON.stringify({ src: dest, dest: src, body: answer })}\n`;
      });
    });
    const spy = vi.spyOn(programs, 'describeProgram').mockReturnValue(() => setup);
    onTestFinished(() => spy.mockRestore());
    const program = { command: 'node' };
    return maelstromScenario({
      name: 'maelstrom',
      workload,
      program,
      nodeCount: 1,
      faults: [],
      loadMicros: 5 * SECOND,
    });
  };
}

const { linearizable, mutualExclusion, noLostWrites, sequentiallyConsistent, serializable } = barksim;
const { counterClients, lockClients, queueClients, registerClients, setClients, storeClients } = barksim;

const transactions = (...options: Parameters<typeof serializable>): ScenarioFor =>
  stateMachines('lists', barksim.transactionClients, serializable(...options));

/** Returns how a short campaign ends. */
async function judge(scenario: Scenario, seedCount: number): Promise<string> {
  try {
    const result = await runCampaign({ scenario, seeds: firstSeeds(seedCount), bail: true, checksSample: false });
    if (result.failures.length > 0) return 'fails';
    return result.gaps.length + result.undecided.length > 0 ? 'is not tested' : 'passes';
  } catch (error) {
    if (!/never succeeds, even without faults/.test(String(error))) throw error;
    return 'is not tested';
  }
}

const TWICE = 'applies writes twice';
const INVENTS = 'invents a value';
const STALE = 'serves stale data';

/** A row ends with the mistakes that its model allows. `docs/guides/checks.md` lists them too. */
describe.each<[string, ScenarioFor, ...string[]]>([
  ['a store, linearizable', stateMachines('registers', storeClients, linearizable())],
  ['a store, sequentially consistent', stateMachines('registers', storeClients, sequentiallyConsistent())],
  ['a store, no lost writes', stateMachines('registers', storeClients, noLostWrites())],
  ['a register, linearizable', stateMachines('registers', registerClients, linearizable())],
  ['a register, sequentially consistent', stateMachines('registers', registerClients, sequentiallyConsistent())],
  ['a counter, linearizable', stateMachines('counter', counterClients, linearizable())],
  ['a counter, no lost writes', stateMachines('counter', counterClients, noLostWrites())],
  ['a set, linearizable', stateMachines('set', setClients, linearizable())],
  ['a set, no lost writes', stateMachines('set', setClients, noLostWrites())],
  ['a queue, linearizable', stateMachines('queue', queueClients, linearizable())],
  ['a lock', stateMachines('lock', lockClients, mutualExclusion()), TWICE, INVENTS, 'sends a malformed reply'],
  ['transactions', transactions()],
  ['transactions, strong snapshot isolation', transactions({ level: 'strong-snapshot-isolation' })],
  ['transactions, serializable', transactions({ level: 'serializable' }), STALE],
  ['httpKeyValue', (behavior) => httpScenarios[BEHAVIORS.indexOf(behavior)]!],
  ["Maelstrom's echo", maelstrom('echo', 'echo', 'echo'), 'does nothing', 'drops writes', TWICE, STALE],
  ["Maelstrom's unique-ids", maelstrom('ids', 'unique-ids', 'id'), TWICE, INVENTS],
  ["Maelstrom's broadcast", maelstrom('set', 'broadcast', 'messages'), TWICE],
  ["Maelstrom's g-counter", maelstrom('counter', 'g-counter', 'value')],
  ["Maelstrom's lin-kv", maelstrom('registers', 'lin-kv', 'value')],
])('%s', (_clients, scenarioFor, ...allowed) => {
  const harmless = ['is correct', ...allowed];

  it.each(harmless)('passes a server that %s', async (behavior) => {
    expect(await judge(scenarioFor(behavior), 2)).toBe('passes');
  });

  it.each(BEHAVIORS.filter((each) => !harmless.includes(each)))('rejects a server that %s', async (behavior) => {
    expect(await judge(scenarioFor(behavior), behavior === 'refuses everything' ? 2 : 20)).not.toBe('passes');
  });
});

it.each(['r', 'append'])("a database is not tested if it aborts every transaction with the step '%s'", async (f) => {
  const hasStep = ({ result }: any): boolean => result.some(([step]: string[]) => step === f);
  const answer = (message: any) => (hasStep(message) ? { id: message.id, outcome: 'refused' } : message);
  const clients = (options: any) => barksim.transactionClients({ ...options, answers: { answer } });
  // The aborted transactions must not take effect.
  const scenario = stateMachines('lists', clients, serializable())(f === 'append' ? 'does nothing' : 'is correct');
  expect(await judge(scenario, 2)).toBe('is not tested');
});

/** Decides how a store answers a read. `isOld` says whether it stored the value before its last restart. */
type Reply = (read: { value: unknown; hasRestarted: boolean; isOld: boolean }) => 'ok' | 'refused' | 'retry';

it.each<[string, string, Reply]>([
  ['passes', 'serves every read', () => 'ok'],
  ['is not tested', 'refuses reads after a restart', ({ hasRestarted }) => (hasRestarted ? 'refused' : 'ok')],
  ['is not tested', 'never finishes reads after a restart', ({ hasRestarted }) => (hasRestarted ? 'retry' : 'ok')],
  ['is not tested', 'refuses to read what it stored before a restart', ({ isOld }) => (isOld ? 'refused' : 'ok')],
  ['is not tested', 'only serves reads of missing keys', ({ value }) => (value === undefined ? 'ok' : 'refused')],
])('a store %s if it %s', async (verdict, _behavior, reply) => {
  const server = barksim.program<any, any>({
    start: (node) => ({ hasRestarted: node.disk.cellNames().length > 0, newKeys: {} }),
    on: {
      get({ hasRestarted, newKeys }, { id, key }, from, node) {
        const value = node.disk.cell(key).read();
        const outcome = reply({ value, hasRestarted, isOld: value !== undefined && !(key in newKeys) });
        node.sendWhenDurable(from, { type: 'answer', id, result: value, outcome });
      },
      put({ newKeys }, { id, key, value }, from, node) {
        newKeys[key] = true;
        node.disk.cell(key).write(value);
        node.sendWhenDurable(from, { type: 'answer', id });
      },
    },
  });
  const client = storeClients<any>(TO_SERVER);
  const scenario = barksim.defineScenario({
    name: 'restarts',
    // Some runs only crash the bystander, or crash the server before it has any data.
    nodes: { server, client, bystander: barksim.program({ start: () => ({}) }) },
    faults: ['crash'],
    duration: '1s',
    checks: [linearizable()],
  });
  for (const seedCount of [8, 60]) expect(await judge(scenario, seedCount)).toBe(verdict);
});

/** A client that alternates between `write` and reading the same key. */
function alternating(write: (id: number) => { type: string; key: string; value: string }) {
  const draw = (_random: unknown, id: number, _name: string, last: any): any =>
    last === null || last.request.type === 'get' ? { id, ...write(id) } : { type: 'get', id, key: last.request.key };
  return barksim.createClient<any, any>({ records: keyValue(), draw }, TO_SERVER);
}

/** `saves` says whether the store forgets its data (and refuses to read it), replies before the sync, or is correct. */
function storeThat(saves: 'never' | 'late' | 'first') {
  function handle(memory: any, { type, id, key, value }: any, from: number, node: barksim.Node): void {
    const old = saves === 'never' ? memory[key] : node.disk.cell(key).read();
    if (type !== 'get') memory[key] = type === 'put' ? value : `${old ?? ''}${value}`;
    if (type !== 'get' && saves !== 'never') node.disk.cell(key).write(memory[key]);
    const outcome = saves === 'never' && memory[key] === undefined ? 'refused' : 'ok';
    node[saves === 'first' ? 'sendWhenDurable' : 'send'](from, { type: 'answer', id, result: old, outcome });
  }
  return barksim.program<any, any>({ start: () => ({}), on: { get: handle, put: handle, append: handle } });
}

const sameValue = alternating(() => ({ type: 'put', key: 'x', value: 'v' }));
const appends = alternating((id) => ({ type: 'append', key: 'x', value: `${id},` }));
const twoKeys = storeClients<any>({ ...TO_SERVER, keys: ['x', 'y'] });

it.each([
  ['is not tested', 'keeps nothing, if its client repeats one write', 'never', sameValue, linearizable()],
  ['passes', 'is correct, if its client only appends', 'first', appends, linearizable()],
  ['fails', 'replies before the sync, although clients overwrite the loss', 'late', twoKeys, noLostWrites()],
  ['passes', 'is correct, with noLostWrites()', 'first', twoKeys, noLostWrites()],
] as const)('a store %s if it %s', async (verdict, _behavior, saves, client, check) => {
  const nodes = { server: storeThat(saves), client };
  const scenario = barksim.defineScenario({ name: 'reads', nodes, faults: ['crash'], duration: '1s', checks: [check] });
  expect(await judge(scenario, 40)).toBe(verdict);
});

/** Writes a new key and reads it back, forever. The `server` node stores it if there is one, or else the writer. */
function writesNewKeys(hasServer: boolean) {
  function answer(state: any, { id, result }: any, _from: number, node: barksim.Node): void {
    if (id === state.id) node.history.ok(id, result ?? null);
  }
  return barksim.program<any, any>({
    start(node) {
      node.after('10ms', 'next');
      return { key: undefined, id: undefined };
    },
    timers: {
      next(state, node) {
        const isRead = state.key !== undefined;
        const key = state.key ?? `k${node.random.int(0, 1e9)}`;
        const operation = isRead ? { f: 'get', key } : { f: 'put', key, value: key };
        const id = node.history.invoke(operation);
        Object.assign(state, { id, key: isRead ? undefined : key });
        if (hasServer) node.send(node.find('server'), { ...operation, type: operation.f, id });
        else node.history.ok(id, isRead ? key : null);
        node.after('50ms', 'next');
      },
    },
    on: { answer },
  });
}

describe('a hand-written program that never reads data from before its own restart', () => {
  const options = { name: 'own', duration: '1s', checks: [linearizable(keyValue())] } as const;
  const run = (scenario: Scenario) => runCampaign({ scenario, seeds: firstSeeds(10), checksSample: false });

  it('can be declared a client', async () => {
    const nodes = { server: storeThat('first'), client: writesNewKeys(true) };
    const own = { ...options, nodes, faults: { kinds: ['crash'], on: ['client'] } } as const;
    const undeclared = await run(barksim.defineScenario(own));
    expect(undeclared.gaps).toMatchObject([{ text: expect.stringContaining('If client stores no data') }]);
    const declared = await run(
      barksim.defineScenario({ ...own, rules: { disable: ['operations/succeed:read-back/client'] } }),
    );
    expect(declared.gaps).toEqual([]);
  });

  it('is otherwise not tested, because it may be the store', async () => {
    const result = await run(
      barksim.defineScenario({ ...options, nodes: { own: writesNewKeys(false) }, faults: ['crash'] }),
    );
    expect(result.gaps).toMatchObject([{ subject: 'read-back/own' }]);
  });
});
