/** Ordinary Go programs as WebAssembly nodes. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeEach, expect, it } from 'vitest';
import { defineScenario, type Fault } from '@barksim/authoring';
import { callFromEventLoop, runSeed, SECOND } from '@barksim/sim-core';
import { needGo } from '../../../testing/need-go.ts';
import { temporaryFolder } from '../../../testing/test-kit.ts';
import { GO_HOST, wasmNode, type WasmNode } from '../src/wasm/wasm-node.ts';
import { createWasmProgram } from '../src/wasm/wasm-program.ts';

beforeEach(needGo);

function compile(source: string): string {
  const cwd = temporaryFolder('barksim-go-');
  const module = `module guest\ngo 1.27\nrequire barksim v0.0.0\nreplace barksim => "${fileURLToPath(GO_HOST)}"\n`;
  fs.writeFileSync(path.join(cwd, 'go.mod'), module);
  fs.writeFileSync(path.join(cwd, 'main.go'), `package main\n${source}\nfunc main() {}\n`);
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' };
  execFileSync('go', ['build', '-buildmode=c-shared', '-trimpath', '-o=guest.wasm'], { cwd, env });
  return path.join(cwd, 'guest.wasm');
}

const nodeOf = (file: string): WasmNode => wasmNode(file, { messageTypes: ['ping'] });
const run = (file: string, seed?: string, faults?: Fault[]) => runNode(nodeOf(file), seed, faults);

async function runNode(node: WasmNode, seed = '1', faults: Fault[] = []) {
  const notes: string[] = [];
  const scenario = defineScenario({ name: 'test/go', nodes: { n: node }, faults, duration: '3s' });
  const report = await callFromEventLoop(() =>
    runSeed(scenario, seed, { trace: ({ kind, data }) => kind === 'note' && notes.push(String(data)) }),
  );
  return { ...report, notes };
}

it('runs a background goroutine on virtual time, and reports where it panics', async () => {
  const file = compile(`import ("barksim"; "time")
    func init() { barksim.Run(func(barksim.Node) { go func() {
      time.Sleep(time.Second)
      panic("too late")
    }() }) }`);
  expect((await run(file)).violations).toMatchObject([
    { atMicros: SECOND + 1, seen: expect.stringContaining('n panics at guest/main.go:5: too late') },
  ]);
});

it('takes random numbers, map order and select from the seed, also in a recycled instance', async () => {
  const file = compile(`import ("barksim"; "fmt"; "math/rand"; "sync"; "time")
    var boots int
    var garbage []byte
    func init() { barksim.Run(func(barksim.Node) {
      boots++
      ready := make(chan int)
      close(ready)
      var lock sync.Mutex
      for key := range map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true} {
        go func() {
          lock.Lock()
          defer lock.Unlock()
          time.Sleep(time.Duration(rand.Intn(1e8)))
          garbage = make([]byte, 8<<20)
          select {
          case <-ready: fmt.Println(boots, key, "left", time.Now().UnixMicro())
          case <-ready: fmt.Println(boots, key, "right", time.Now().UnixMicro())
          }
        }()
      }
    }) }`);
  const { notes } = await run(file, '1');
  expect(notes).toHaveLength(5);
  expect((await run(file, '2')).notes).not.toEqual(notes);
  expect((await run(file, '1')).notes).toEqual(notes);
});

it('receives messages, and keeps only what it synced across a power loss', async () => {
  const file = compile(`import ("barksim"; "fmt")
    func init() { barksim.Run(func(node barksim.Node) {
      fmt.Printf("%s %s\\n", string(node.Saved), node.Records)
      barksim.Send(node.Name, map[string]string{"type": "ping"})
      barksim.Save((<-barksim.Messages).From)
      barksim.Append(1)
      barksim.Sync()
      barksim.Save("lost")
    }) }`);
  const crash = { kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND } as Fault;
  expect((await run(file, '1', [crash])).notes).toEqual([' []', '"n" [1]']);
});

it('has the same run without jump threading, including recovered panics and growing stacks', async () => {
  const file = compile(`import ("barksim"; "encoding/json"; "fmt"; "math/rand"; "runtime"; "time")
    func descend(depth int, pointer *int) (result any) {
      defer func() { if problem := recover(); problem != nil { result = fmt.Sprint(depth, problem) } }()
      if depth == 0 { time.Sleep(time.Millisecond); return *pointer }
      return []any{descend(depth-1, pointer)}
    }
    func init() { barksim.Run(func(barksim.Node) {
      for _, pointer := range []*int{new(7), nil, new(8), nil} {
        go func() {
          text, _ := json.Marshal(descend(rand.Intn(500), pointer))
          runtime.GC()
          fmt.Println(string(text))
        }()
      }
    }) }`);
  const { notes, fingerprint } = await run(file);
  expect(notes).toHaveLength(4);
  const module = new WebAssembly.Module(fs.readFileSync(file));
  const group = { group: 'n', names: ['n'], peers: ['n'], messageTypes: ['ping'], options: null };
  const createProgram = () => createWasmProgram({ ...group, file, module, env: {}, epochMicros: 0 });
  expect(await runNode({ ...nodeOf(file), createProgram })).toMatchObject({ notes, fingerprint });
});

it("refuses a Go module that doesn't use barksim's package", () => {
  const file = compile(
    '//go:wasmexport inbox\nfunc inbox(int32) int32 { return 0 }\n//go:wasmexport step\nfunc step() {}',
  );
  expect(() => wasmNode(file, { messageTypes: [] })).toThrow('so its goroutines would never run');
});
