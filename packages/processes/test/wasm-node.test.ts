/** WebAssembly nodes, tested with guests written in the WebAssembly text format. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import createWabt from 'wabt';
import { afterAll, describe, expect, it } from 'vitest';
import {
  defineScenario,
  eventually,
  linearizable,
  lockClients,
  program,
  type Fault,
  type Node,
} from '@barksim/authoring';
import type { Groups } from '@barksim/authoring/protocols';
import { callFromEventLoop, runSeed, SECOND, type RunReport } from '@barksim/sim-core';
import { wasmNode, type WasmNode } from '../src/wasm/wasm-node.ts';
import { processOf } from './support/run-programs.ts';

const wabt = await createWabt();
const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-wasm-'));
afterAll(() => fs.rmSync(directory, { recursive: true }));

const messageTypes = ['ping', 'pong', 'acquire', 'release'];

function fileOf(text: string): string {
  const file = path.join(fs.mkdtempSync(path.join(directory, 'guest-')), 'guest.wasm');
  fs.writeFileSync(file, wabt.parseWat('guest.wat', `(module ${text})`).toBinary({}).buffer);
  return file;
}

/** An effect, or instructions. `(call $print ADDRESS SIZE)` prints, and `(call $echo)` prints the current event. */
type Action = object | string;

/** Returns a guest that runs the next list of actions at each step, and does nothing once they run out. */
function guestOf(...steps: readonly (readonly Action[])[]): WasmNode {
  const data: string[] = [];
  const instructionsOf = (action: Action): string => {
    if (typeof action === 'string') return action;
    const bytes = Buffer.from(JSON.stringify(action));
    const at = 1_000 + 200 * data.length;
    data.push(`(data (i32.const ${at}) "${bytes.toString('hex').replaceAll(/../g, '\\$&')}")`);
    return `(call $emit (i32.const ${at}) (i32.const ${bytes.length}))`;
  };
  const cases = steps.map(
    (actions, step) =>
      `(if (i32.eq (global.get $step) (i32.const ${step})) (then ${actions.map(instructionsOf).join(' ')}))`,
  );
  const file = fileOf(`
    (import "barksim" "emit" (func $emit (param i32 i32)))
    (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
    (import "wasi_snapshot_preview1" "clock_time_get" (func $clock (param i32 i64 i32) (result i32)))
    (import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
    (import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
    (import "wasi_snapshot_preview1" "fd_datasync" (func $sync (param i32) (result i32)))
    (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32)))
    (memory (export "memory") 1)
    (global $step (mut i32) (i32.const 0))
    (global $size (mut i32) (i32.const 0))
    (data (i32.const 100) "panic: no luck")
    ${data.join('\n')}
    (func $print (param i32 i32)
      (i32.store (i32.const 0) (local.get 0))
      (i32.store (i32.const 4) (local.get 1))
      (drop (call $write (i32.const 2) (i32.const 0) (i32.const 1) (i32.const 8))))
    (func $echo (call $print (i32.const 10000) (global.get $size)))
    (func (export "inbox") (param i32) (result i32) (global.set $size (local.get 0)) (i32.const 10000))
    (func (export "step") ${cases.join('\n')} (global.set $step (i32.add (global.get $step) (i32.const 1))))`);
  return wasmNode(file, { messageTypes, options: { level: 3 } });
}

const ECHO = '(call $echo)';
const send = (to: string, message: object): Action => ({ effect: 'send', to, message });
const sleep = (nanos: number): Action =>
  `(i64.store (i32.const 224) (i64.const ${nanos}))
   (drop (call $poll (i32.const 200) (i32.const 300) (i32.const 1) (i32.const 400)))`;
const WAKE = { effect: 'timer', name: 'wake', afterMicros: 1_000 };

/** Returns the report and the nodes' output. */
async function run(nodes: Groups, more: object = {}, seed = '1'): Promise<RunReport & { notes: string[] }> {
  const notes: string[] = [];
  const scenario = defineScenario({ name: 'test/wasm', nodes, faults: [], duration: '3s', ...more });
  const report = await callFromEventLoop(() =>
    runSeed(scenario, seed, { strict: true, trace: ({ kind, data }) => kind === 'note' && notes.push(String(data)) }),
  );
  return { ...report, notes };
}

describe('a guest', () => {
  it('receives start, timer, sync and message events, even after its memory has grown', async () => {
    const ping = { type: 'ping', text: 'größer' };
    const guest = guestOf(
      [ECHO, WAKE, '(drop (memory.grow (i32.const 1)))'],
      [ECHO, { effect: 'append', record: 1 }, { effect: 'sync' }],
      [ECHO, send('n1', ping)],
      [ECHO],
    );
    const { notes } = await run({ n: [1, guest] });
    expect(notes.map((note) => JSON.parse(note))).toEqual([
      { event: 'start', node: 'n1', peers: ['n1'], options: { level: 3 }, records: [], isDurable: true },
      { event: 'timer', name: 'wake' },
      { event: 'synced' },
      { event: 'message', from: 'n1', message: ping },
    ]);
  });

  it.each([
    ['crash', ['synced']],
    ['kill', ['synced', 'cached']],
  ])('restarts with fresh memory after a %s, and recovers the records %j', async (kind, records) => {
    const append = (record: string): Action => ({ effect: 'append', record });
    const guest = guestOf([ECHO, append('synced'), { effect: 'sync' }], [append('cached')]);
    const { notes } = await run({ n: guest }, { faults: [{ kind, nodes: [0], at: 1_000, until: SECOND } as Fault] });
    expect(notes.map((note) => JSON.parse(note).records)).toEqual([[], records]);
  });

  it('exposes values and lists to checks', async () => {
    const splice = (keep: number, items: number[]): Action => ({ effect: 'splice', name: 'log', keep, items });
    const guest = guestOf([{ effect: 'expose', name: 'term', value: 2 }, splice(0, [1, 2, 3]), splice(1, [4])]);
    let seen: unknown;
    await run({ n: guest }, { checks: [eventually('looks', ({ n }: any) => Boolean((seen = n.state)))] });
    expect(seen).toEqual({ exposed: { term: 2, log: [1, 4] } });
  });

  it('reads simulated clocks and seeded random bytes', async () => {
    const read = (call: string): string => `(drop ${call}) (call $print (i32.const 16) (i32.const 8))`;
    const calls = [0, 1].map((clock) => `(call $clock (i32.const ${clock}) (i64.const 0) (i32.const 16))`);
    const guest = guestOf(
      ...[...calls, '(call $random (i32.const 16) (i32.const 8))'].map((call) => [read(call), WAKE]),
    );
    const notesOf = async (seed: string): Promise<string[]> => (await run({ n: guest }, {}, seed)).notes;
    const first = await notesOf('1');
    const again = await notesOf('1');
    const other = await notesOf('2');
    expect(again).toEqual(first);
    expect(other.slice(0, 2)).toEqual(first.slice(0, 2));
    expect(other).not.toEqual(first);
  });

  it('can poll without waiting', async () => {
    expect((await run({ n: guestOf([sleep(0)]) })).violations).toEqual([]);
  });

  it.each<[string, Action[], string]>([
    ['traps', ['unreachable'], 'traps: unreachable'],
    [
      'panics',
      ['(call $print (i32.const 100) (i32.const 14)) (call $exit (i32.const 2))'],
      'traps: exit with code 2, after it printed "panic: no luck"',
    ],
    ['sleeps', [sleep(1)], 'traps: it tried to sleep or wait in poll_oneoff'],
    ['uses files', ['(drop (call $sync (i32.const 3)))'], 'traps: the WASI function fd_datasync is not simulated'],
    [
      'waits for the clock',
      ['(loop (drop (call $clock (i32.const 1) (i64.const 0) (i32.const 16))) (br 0))'],
      'traps: an infinite loop keeps calling clock_time_get',
    ],
    ['emits beyond its memory', ['(call $emit (i32.const 65530) (i32.const 9))'], 'traps: emit used address'],
    [
      'emits invalid JSON',
      ['(call $emit (i32.const 100) (i32.const 5))'],
      "emitted the malformed effect 'panic': expected JSON",
    ],
    [
      'emits an unknown effect',
      [{ effect: 'jump' }],
      'emitted the malformed effect \'{"effect":"jump"}\': expected `effect`',
    ],
    ['sends a message without a type', [send('n', {})], 'emitted the malformed effect'],
    ['sends an unknown type', [send('n', { type: 'pang' })], "sent the unknown message type 'pang'"],
    [
      'sends to an unknown node',
      [send('m', { type: 'ping' })],
      "sent a message to the unknown node 'm': expected one of idle, n",
    ],
    ['sets a timer in the past', [{ ...WAKE, afterMicros: -1 }], 'emitted the malformed effect'],
    ['leaves a hole in a list', [{ effect: 'splice', name: 'log', keep: 1, items: [] }], 'tried to keep 1 items'],
  ])('is named in a violation if it %s', async (_, actions, seen) => {
    for (const guest of [guestOf(actions), guestOf([WAKE], actions)]) {
      expect((await run({ idle: guestOf(), n: guest })).violations).toMatchObject([
        { property: 'node/no-exception', nodes: ['n'], seen: expect.stringContaining(`GuestError: n ${seen}`) },
      ]);
    }
  });
});

describe('other kinds of nodes', () => {
  it.each([0, 1, 2, 3, 4])('can run alongside guests, starting with group %i', async (first) => {
    const groups = Object.entries({
      echo: guestOf([], [send('machine', { type: 'pong' })]),
      lock: guestOf([], [send('client', { type: 'pong', id: 1 })]),
      process: processOf('process', "console.log('runs')"),
      machine: program({
        start(node: Node) {
          node.send(node.find('echo'), { type: 'ping' });
          return {};
        },
        on: { pong: (_state, _message, _from, node) => node.probe.note('gets a pong') },
      }),
      client: lockClients<any>({
        request: (request, node) => [node.find('lock'), request],
        answers: { pong: (it) => it },
      }),
    });
    const nodes = Object.fromEntries([...groups.slice(first), ...groups.slice(0, first)]);
    const { violations, notes, tested } = await run(nodes, { checks: [linearizable()], duration: '100ms' });
    expect(violations).toEqual([]);
    expect(notes).toEqual([expect.stringContaining('runs'), 'gets a pong']);
    expect(tested.nodes['client']!['client']!.operations).toMatchObject({ acquire: { ok: 1 } });
  });

  it('cannot connect to a guest', async () => {
    const caller = processOf('caller', "import net from 'node:net'; net.connect(80, 'n');");
    await expect(run({ n: guestOf(), caller })).rejects.toThrow("caller sent 'syn' to n, a WebAssembly node: expected");
  });
});

describe('wasmNode rejects', () => {
  const MEMORY = '(memory (export "memory") 1)';
  const COMPLETE = `${MEMORY} (func (export "inbox")) (func (export "step"))`;

  it.each([
    ['a missing file', 'missing.wasm', /^unknown WebAssembly module missing.wasm: .* \(wasm-node.test.ts:\d+\)$/],
    ['a file in another format', 'package.json', 'expected a binary WebAssembly module'],
    ['a missing export', fileOf(`${MEMORY} (func (export "inbox"))`), "does not export the function 'step'"],
    ['a command', fileOf(`${COMPLETE} (func (export "_start"))`), 'was built as an executable'],
    ['an unknown import', fileOf(`(import "env" "now" (func)) ${COMPLETE}`), 'imports the unknown function env.now'],
  ])('%s', (_, file, message) => {
    expect(() => wasmNode(file, { messageTypes })).toThrow(message);
  });

  it('missing and unknown options', () => {
    expect(() => wasmNode(fileOf(COMPLETE), undefined as never)).toThrow(
      '`messageTypes` in wasmNode() is missing; expected the message types that the module uses',
    );
    expect(() => wasmNode(fileOf(COMPLETE), { messages: [] } as never)).toThrow("'messages'");
  });
});
