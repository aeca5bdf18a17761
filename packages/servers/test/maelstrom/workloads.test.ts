/** Maelstrom's workloads, clients and services. Each program is a script. */
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { runSeed, SECOND, SeededStreams, type OperationRecord } from '@barksim/sim-core';
import * as programs from '../../src/linux/linux-program.ts';
import { maelstromScenario, type MaelstromOptions } from '../../src/maelstrom/maelstrom-scenario.ts';
import { describeBody, programNarrator, type Body } from '../../src/maelstrom/protocol.ts';
import { WORKLOADS } from '../../src/maelstrom/workloads.ts';
import { STANDARD_STREAMS } from '../../src/supervised/launch.ts';
import { answering, output, scriptedSetup, type Script } from '../scripted/scripted-server.ts';

/** Yields requests to services, then returns the reply's fields, or undefined to send no reply. */
type Handling = Generator<[service: string, request: Body], Body | undefined, Body>;
type Handle = (request: Body) => Handling | Body | undefined;

function programOf(handle: Handle): Script {
  const continuations: ((reply: Body) => string)[] = [];
  return answering((line) => {
    const { src, dest, body } = JSON.parse(line);
    if ('in_reply_to' in body) return continuations[body.in_reply_to]!(body);
    const send = (to: string, fields: Body): string => `${JSON.stringify({ src: dest, dest: to, body: fields })}\n`;
    const reply = (fields?: Body): string =>
      fields === undefined ? '' : send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
    const result = src === 'c0' ? {} : handle(body);
    if (result === undefined || !('next' in result)) return reply(result);
    const resume = (answer: Body): string => {
      const { done, value } = (result as Handling).next(answer);
      return done === true ? reply(value) : send(value[0], { ...value[1], msg_id: continuations.push(resume) - 1 });
    };
    return resume({});
  });
}

function scenarioOf(workload: string, options: Partial<MaelstromOptions> = {}) {
  return maelstromScenario({
    name: 'maelstrom',
    workload,
    program: { command: 'node' },
    nodeCount: 2,
    faults: [],
    loadMicros: 3 * SECOND,
    ...options,
  });
}

function run(workload: string, script: Script) {
  const setup = scriptedSetup(() => script);
  const spy = vi.spyOn(programs, 'describeProgram').mockReturnValue(() => setup);
  onTestFinished(() => spy.mockRestore());
  return runSeed(scenarioOf(workload), '1');
}

const forwardingTo = (service: string): Handle =>
  function* (request): Handling {
    return yield [service, request];
  };

/** All nodes share this solution's memory. */
function solution(): Handle {
  const state = { id: 0, value: 0, messages: [] as number[] };
  return ({ echo, delta = 0, message = [] }) => {
    state.id += 1;
    state.value += delta;
    state.messages = state.messages.concat(message);
    return { ...state, echo };
  };
}

it.each(Object.keys(WORKLOADS))('passes a correct %s solution, and runs all checks', (workload) => {
  const { verdict, violations, tested } = run(
    workload,
    programOf(workload === 'lin-kv' ? forwardingTo('lin-kv') : solution()),
  );
  expect({ verdict, violations }).toEqual({ verdict: 'pass', violations: [] });
  expect(Object.values(tested.checks)).not.toContain(0);
});

const printing = (message: object): Script => answering(() => `${JSON.stringify(message)}\n`);

it.each<[string, RegExp, Script]>([
  [
    'echo',
    /^echo succeeds with echo_ok: n\d replies to echo {"echo":"Please echo 7000[23]"} with echo_ok$/,
    programOf(() => ({})),
  ],
  ['echo', /^each request succeeds: echo .* gets no reply/, programOf(() => undefined)],
  ['echo', /^each request succeeds: .* with error/, programOf(() => ({ type: 'error', code: 11 }))],
  ['echo', /^maelstrom\/protocol: n0 prints "starts"/, () => output(STANDARD_STREAMS, 'starts\n')],
  ['echo', /^maelstrom\/protocol: n0 prints .*n9/, printing({ src: 'n0', dest: 'n9', body: {} })],
  [
    'echo',
    /^maelstrom\/protocol: n0 replies error/,
    printing({ src: 'n0', dest: 'c0', body: { type: 'error', in_reply_to: 1 } }),
  ],
  [
    'echo',
    /^maelstrom\/no-crash: n\d exits with code 1\. Its log/,
    (request) =>
      request.operation === 'tick'
        ? { exit: { code: 1, log: 'oops' } }
        : { ...programOf(solution())(request), wakeMicros: SECOND },
  ],
  ['unique-ids', /^results are unique/, programOf(() => ({ id: 1 }))],
  ['broadcast', /n0 is missing message 7000\d and later ones/, programOf(() => ({ messages: null }))],
  ['g-counter', /n0 reads 0, but the sum is \d+$/, programOf(() => ({ value: 0 }))],
  ['g-counter', /n0 has not replied to init/, () => ({})],
  ['g-counter', /no request from c1, a client of n0, succeeds/, programOf(() => undefined)],
  ['lin-kv', /^linearizable/, programOf(forwardingTo('seq-kv'))],
  ['lin-kv', /^linearizable/, programOf(forwardingTo('lww-kv'))],
])('finds a bug in %s: %s', (workload, pattern, script) => {
  const [violation] = run(workload, script).violations;
  expect(`${violation?.property}: ${violation?.seen}`).toMatch(pattern);
});

it('treats an exit before init as a wrong command', () => {
  expect(() => run('echo', () => ({ exit: { code: 2, log: '' } }))).toThrow(
    'n0 exits with code 2 before it replies to init',
  );
});

it.each(['lin-kv', 'seq-kv'])('%s shows a client its own writes', (service) => {
  const steps: [Body, string][] = [
    [{ type: 'read' }, 'error {"code":20,"text":"key does not exist"}'],
    [{ type: 'cas', from: 0, to: 1 }, 'error {"code":20,"text":"key does not exist"}'],
    [{ type: 'cas', from: 0, to: 1, create_if_not_exists: true }, 'cas_ok'],
    [{ type: 'cas', from: 0, to: 2 }, 'error {"code":22,"text":"current value 1 is not 0"}'],
    [{ type: 'write', value: [3] }, 'write_ok'],
    [{ type: 'cas', from: [3], to: 4 }, 'cas_ok'],
    [{ type: 'read' }, 'read_ok {"value":4}'],
    [{ type: 'delete' }, 'error {"code":10,"text":"expected read, write or cas"}'],
  ];
  const transcripts = new Set<string>();
  function* handle({ echo }: Body): Handling {
    const replies: string[] = [];
    for (const [request] of steps) replies.push(describeBody(yield [service, { ...request, key: echo }]));
    transcripts.add(replies.join('\n'));
    return { echo };
  }
  run('echo', programOf(handle));
  expect([...transcripts]).toEqual([steps.map(([, reply]) => reply).join('\n')]);
});

it.each([
  ['g-counter', 0, 'reads 0, but the sum is between 1 and 3'],
  ['g-counter', 1, undefined],
  ['g-counter', 3, undefined],
  ['g-counter', 4, 'reads 4, but the sum is between 1 and 3'],
  ['broadcast', [1], undefined],
  ['broadcast', [2], 'is missing message 1'],
  ['broadcast', [1, 2, 9], 'has 9, which no client sent'],
])('%s checks the final read %j', (workload, result, seen) => {
  const writes = Object.entries({ ok: 1, unknown: 2, failed: 4 }).map(
    ([outcome, value]) => ({ outcome, operation: { value, delta: value } }) as OperationRecord,
  );
  expect(WORKLOADS[workload]!.finalRead!.check(result, writes)?.seen).toBe(seen);
});

it('arranges broadcast nodes in a grid', () => {
  const topology = { a: ['b', 'd'], b: ['a', 'c', 'e'], c: ['b'], d: ['a', 'e'], e: ['b', 'd'] };
  expect(WORKLOADS['broadcast']!.introduce!(Object.keys(topology))).toEqual([{ type: 'topology', topology }]);
});

describe('faults', () => {
  const draw = (options: Partial<MaelstromOptions>) => scenarioOf('broadcast', options).draw(new SeededStreams('1'));

  it('isolate one minority after another by default, until the load ends', () => {
    const { faults } = draw({ nodeCount: 3, faults: undefined });
    for (const fault of faults)
      expect(fault).toMatchObject({ kind: 'partition', groups: [{ length: 1 }, { length: 2 }] });
    const times = [0, ...faults.flatMap((fault) => [fault.at, (fault as { until: number }).until]), 3 * SECOND];
    expect(times).toEqual(times.toSorted((left, right) => left - right));
    expect(faults.length).toBeGreaterThan(1);
  });

  it('do not partition a single node', () => {
    expect(draw({ nodeCount: 1, faults: undefined }).faults).toEqual([]);
    expect(() => draw({ nodeCount: 1, faults: ['partition'] })).toThrow('cannot partition a single node');
  });
});

it('describes in one line what a program receives and sends', () => {
  const header = { kind: 'message', from: 'c1', data: { body: { type: 'add' } } };
  const send = (type: string, to: string) => ({ kind: 'send', from: 'n0', to, data: { body: { type } } });
  const lines = [send('copy', 'n1'), send('copy', 'n2'), send('add_ok', 'c1')];
  expect(programNarrator.event!({ node: 'n0', header, lines } as never)).toMatchObject([
    { text: 'n0 handles add from c1: sends copy to n1, n2; add_ok to c1' },
  ]);
});
