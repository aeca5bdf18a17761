/** Fuzzes programs with the API of the 6.5840 Raft lab. Nothing here comes from the course. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { withStory } from '@barksim/debugger';
import {
  callFromEventLoop,
  failureOf,
  NO_FAULTS,
  runSeed,
  SECOND,
  type Plan,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { needGo } from '../../../../testing/need-go.ts';
import { sized, temporaryFolder } from '../../../../testing/test-kit.ts';
import { labScenario, type LabOptions } from '../../src/labs/lab-scenario.ts';

beforeEach(needGo);

const read = (name: string): string => fs.readFileSync(new URL(name, import.meta.url), 'utf8');
const TINY = read('tiny.go');
const LIBRARY = read('library.go');

/** Returns a new repository in the layout that the course used until 2024. */
function checkOut(program: string): string {
  const folder = temporaryFolder('barksim-checkout-');
  fs.cpSync(new URL('checkout', import.meta.url), path.join(folder, 'src'), { recursive: true });
  fs.writeFileSync(path.join(folder, 'src/raft/raft.go'), program);
  return folder;
}

function scenarioOf(folder: string, part: LabOptions['part'], more: Partial<LabOptions> = {}): Scenario {
  return labScenario({ name: 'test/lab', folder, part, nodeCount: 3, ...more });
}

async function run(scenario: Scenario, seed = NO_FAULTS, plan?: Plan): Promise<RunReport & { notes: string[] }> {
  const notes: string[] = [];
  const report = await callFromEventLoop(() =>
    runSeed(scenario, seed, {
      ...(plan && { plan }),
      trace: ({ kind, data }) => kind === 'note' && notes.push(String(data)),
    }),
  );
  return { ...report, notes };
}

describe('a tiny program', () => {
  const runTiny = (part: LabOptions['part'], mistake: string) =>
    run(scenarioOf(checkOut(TINY), part, { env: { MISTAKE: mistake } }));
  const lineOf = (text: string): string => `raft/raft.go:${TINY.split(text)[0]!.split('\n').length}`;

  it.for([
    ['A', 'all-lead', 'raft/election-safety', /n1.* n2|n2.* n1/],
    ['A', 'panics', 'node/no-exception', `panics at 6.5840/${lineOf('_ = peers')}: runtime error: index out of range`],
    ['A', 'recurses', 'node/no-exception', new RegExp(`at 6.5840/${lineOf('recurse(depth int')}.*: stack overflow`)],
    ['A', 'deadlocks', 'the servers agree on a leader after the faults', `${lineOf('<-make').slice(5)} (chan receive)`],
    ['A', 'misspells', 'node/no-exception', `${lineOf('"Raft.Eco"')}: Raft has no RPC handler "Eco"`],
    ['A', 'misspells-service', 'node/no-exception', 'unknown RPC "raft.Echo"'],
    ['A', 'passes-pointer', 'node/no-exception', 'is called with a *raft.Fields: expected a raft.Fields'],
    ['A', 'blocks', 'node/no-exception', /panics: Make doesn't return.* raft.go:\d+ \(chan send\)/],
    ['B', 'applies-alone', 'servers apply the same commands', /applies "n\d.*" at index 1, but n\d applied/],
    ['B', 'skips-index', 'applyCh delivers commands in order', 'delivers <nil> at index 2 after index 0'],
    ['B', 'errs-twice', 'applyCh delivers commands in order', 'at index 2 after index 0'],
    ['B', 'miscounts', 'applyCh delivers commands in order', 'at index 1, but Start returned index 2'],
    ['B', 'counts-from-zero', 'applyCh delivers commands in order', 'at index 0, but the lab counts from 1'],
    ['B', 'always-accepts', 'only one server accepts commands in a term', 'Start returns true and term 1 on n'],
    ['B', 'never-accepts', 'every server applies a new command after the faults', 'Start never returns true'],
    ['B', 'none', 'every server applies a new command after the faults', 'use --lab A'],
    ['D', 'only-applies', 'the servers save their snapshots', 'Snapshot() was called on n1, but no persister has one'],
    ['D', 'invents-snapshot', 'snapshots are correct', 'a snapshot of 4 bytes that was never passed to Snapshot()'],
  ] as const)('in part %s with the mistake %s violates "%s"', async ([part, mistake, property, seen]) => {
    const [violation] = (await runTiny(part, mistake)).violations;
    expect(violation?.property).toBe(property);
    expect(violation!.seen).toMatch(seen);
  });

  it('passes part A without replicating anything', async () => {
    expect(await runTiny('A', 'none')).toMatchObject({ verdict: 'pass', remarks: [] });
  });

  it.for([
    ['spins', `busy loop at ${lineOf('for rf.index')}`],
    ['jumps', `busy loop at ${lineOf('goto again')}`],
    ['storms', 'RPC storm'],
    ['calls', 'Fields.hidden is never sent'],
  ] as const)('only gets a warning if it %s', async ([mistake, warning]) => {
    const { verdict, remarks } = await runTiny('A', mistake);
    expect(verdict).toBe('pass');
    expect(JSON.stringify(remarks)).toContain(warning);
  });

  it("can't hide a deadlock behind a crash", async () => {
    const scenario = scenarioOf(checkOut(TINY), 'A', { env: { MISTAKE: 'deadlocks' } });
    const { plan } = await run(scenario);
    const faults = [{ kind: 'crash', nodes: [0, 1, 2], at: 3 * SECOND, until: 4 * SECOND }] as const;
    const { violations } = await run(scenario, '0', { settings: plan.settings, faults });
    expect(violations[0]?.seen).toContain('seems deadlocked');
  });

  it('stays deadlocked if servers call each other with their locks held, unless the calls are lost', async () => {
    const scenario = scenarioOf(checkOut(TINY), 'A', { env: { MISTAKE: 'calls-with-lock' } });
    const settings = { ...(await run(scenario)).plan.settings, callTimeoutMillis: 1_000 };
    const { violations } = await run(scenario, '0', { settings, faults: [] });
    expect(violations[0]?.seen).toMatch(/n1 seems deadlocked.* raft.go:\d+ \(Call\).* also stuck on n2 and n3/);
    const faults = [{ kind: 'partition', groups: [[0], [1], [2]], at: 0, until: 2 * SECOND }] as const;
    const { verdict, remarks } = await run(scenario, '0', { settings, faults });
    expect(verdict).toBe('pass');
    expect(JSON.stringify(remarks)).toContain('GetState takes over 100 ms');
  });

  it('makes one write for each save, although its persister uses two methods', async () => {
    const writes: unknown[] = [];
    const scenario = scenarioOf(checkOut(TINY), 'A', { nodeCount: 1, env: { MISTAKE: 'saves-twice' } });
    await callFromEventLoop(() =>
      runSeed(scenario, NO_FAULTS, { trace: (line) => line.kind === 'sync' && writes.push(line) }),
    );
    expect(writes).toHaveLength(2);
  });

  it("may only repeat a command without snapshots, as in the lab's tests", async () => {
    const scenario = scenarioOf(checkOut(TINY), 'B', { env: { MISTAKE: 'repeats' } });
    const { verdict, plan } = await run(scenario);
    expect(verdict).toBe('pass');
    const { violations } = await run(scenario, '0', {
      settings: { ...plan.settings, snapshotInterval: 3 },
      faults: [],
    });
    expect(violations[0]?.seen).toContain('at index 1 after index 1');
  });

  it('never reads the same time twice, and sleeps longer than it asked to', async () => {
    expect((await runTiny('A', 'compares-times')).notes).toEqual(Array(3).fill('true true'));
  });

  it('gets different random numbers on each server, even with a constant seed', async () => {
    expect(new Set((await runTiny('A', 'seeds')).notes).size).toBe(3);
  });

  it('starts each boot with nothing from an earlier one, and with new random numbers', async () => {
    const scenario = scenarioOf(checkOut(TINY), 'A', { env: { MISTAKE: 'remembers' } });
    const { plan } = await run(scenario, '0', { settings: (await run(scenario)).plan.settings, faults: [] });
    const faults = [{ kind: 'crash', nodes: [0], at: 2 * SECOND, until: 3 * SECOND }] as const;
    const runs = [await run(scenario, '0', { ...plan, faults }), await run(scenario, '1', { ...plan, faults })];
    const notes = runs.flatMap((each) => each.notes);
    expect(notes.filter((note) => note === 'init')).toHaveLength(8);
    const rows = notes.filter((note) => note !== 'init').map((note) => note.split(' '));
    expect(rows.map(([boots, stale]) => `${boots} ${stale}`)).toEqual(Array(8).fill('1 0'));
    // A generator from an init function only differs between servers.
    expect(new Set(rows.map((row) => row[2])).size).toBe(3);
    expect(new Set(rows.map((row) => row[3])).size).toBe(8);
  });

  it('has the same run whether or not it has booted before', async () => {
    // No other test uses these variables, so the first run has to make its own images.
    const scenario = scenarioOf(checkOut(TINY), 'C', { env: { MISTAKE: 'remembers', UNUSED: '1' } });
    const first = await run(scenario, '3');
    await run(scenario, '4');
    expect(await run(scenario, '3')).toMatchObject({ fingerprint: first.fingerprint, notes: first.notes });
  });

  it('panics in the same way in an instance that has panicked before', async () => {
    const scenario = scenarioOf(checkOut(TINY), 'A', { env: { MISTAKE: 'panics' } });
    const { fingerprint, notes, violations } = await run(scenario);
    expect(await run(scenario)).toMatchObject({ fingerprint, notes, violations });
  });

  it('can sleep, look for files and load a time zone in an init function', async () => {
    expect(await runTiny('A', 'prepares')).toMatchObject({ verdict: 'pass', notes: Array(3).fill('true <nil>') });
  });

  it('may only wrap a saved snapshot if the tester never reads them, as in 2021', async () => {
    const restart = async (tester: string, mistake = 'wraps-snapshot'): Promise<RunReport> => {
      const folder = checkOut(TINY);
      fs.writeFileSync(path.join(folder, 'src/raft/config.go'), `package raft\n${tester}`);
      const scenario = scenarioOf(folder, 'D', { env: { MISTAKE: mistake } });
      const settings = { ...(await run(scenario)).plan.settings, snapshotInterval: 1 };
      return run(scenario, '0', {
        settings,
        faults: [{ kind: 'crash', nodes: [0], at: 2 * SECOND, until: 3 * SECOND }],
      });
    };
    const oldTester = 'var _ = struct{ CondInstallSnapshot int }{}.CondInstallSnapshot';
    expect((await restart(oldTester)).violations).toEqual([]);
    expect((await restart(oldTester, 'wraps-and-skips')).violations[0]?.seen).toContain('at index 3 after index 1');
    expect((await restart(oldTester, 'wraps-in-json')).violations[0]?.seen).toContain("doesn't contain the bytes");
    expect((await restart('')).violations[0]?.seen).toMatch(/the persister has a snapshot of \d+ bytes/);
  });

  it('can have a handler in an embedded type', async () => {
    expect(await runTiny('A', 'calls-embedded')).toMatchObject({ verdict: 'pass', notes: ['1', '1', '1'] });
  });

  it("only has an event's last line of output in the story", async () => {
    const scenario = scenarioOf(checkOut(TINY), 'B', { env: { MISTAKE: 'applies-alone' } });
    const failure = failureOf(scenario, await run(scenario))!;
    const story = JSON.stringify((await callFromEventLoop(() => withStory(scenario, failure))).story);
    expect(story).toContain('last line');
    expect(story).not.toContain('first line');
  });

  it('has its log file shown as notes', async () => {
    expect(await runTiny('A', 'logs')).toMatchObject({ verdict: 'pass', notes: Array(3).fill('to a file') });
  });

  it("loses unexported fields and zero values in a call, but keeps an interface's type", async () => {
    const { notes } = await runTiny('A', 'calls');
    expect([...new Set(notes)]).toEqual(['{7 0 text}', '{7 0 {1}}', '{7 0 {2}}']);
  });
});

describe('etcd/raft behind the API', () => {
  async function findViolation(program: string, seeds: number): Promise<string | undefined> {
    const scenario = scenarioOf(checkOut(program), 'D');
    for (let seed = 0; seed < seeds; seed += 1) {
      const { verdict, violations } = await run(scenario, String(seed));
      if (verdict !== 'pass') return violations[0]?.property ?? verdict;
    }
    return undefined;
  }

  it('passes', async () => {
    expect(await findViolation(LIBRARY, sized(8, 200))).toBeUndefined();
  });

  it("isn't asked to test its log in part A", async () => {
    const { verdict, tested } = await run(scenarioOf(checkOut(LIBRARY), 'A'));
    expect(verdict).toBe('pass');
    expect(Object.keys(tested.checks)).not.toContain('raft/log-matching');
  });

  it("elects two leaders if it doesn't save its vote, even without a view", async () => {
    const forgetful = LIBRARY.replace('state, _ := json', 'saved.Hard.Vote = 0; $&').replace('BarksimView', 'unused');
    expect(await findViolation(forgetful, 300)).toBe('raft/election-safety');
  });

  it('fails if it never saves', async () => {
    const forgetful = LIBRARY.replace('rf.persister.Save(state, snapshot)', '_, _ = state, snapshot');
    expect(await findViolation(forgetful, 20)).toMatch(/^raft\/|^node\/no-exception$/);
  });
});

describe('a checkout', () => {
  it('stays unchanged, and is only compiled again after an edit', () => {
    const folder = checkOut(`${TINY}// ${crypto.randomUUID()}\n`);
    const before = fs.readdirSync(folder, { recursive: true });
    const onBuild = vi.fn<() => void>();
    for (const inside of ['.', 'src', 'src/raft']) scenarioOf(path.join(folder, inside), 'A', { onBuild });
    expect(onBuild).toHaveBeenCalledTimes(1);
    fs.appendFileSync(path.join(folder, 'src/raft/raft.go'), 'var unfinished =');
    expect(() => scenarioOf(folder, 'A')).toThrow(
      /cannot compile the lab .*checkout-\w+\/src .*\| raft\/raft\.go:\d+/s,
    );
    expect(fs.readdirSync(folder, { recursive: true })).toEqual(before);
  });

  it('gives the same run after it has been compiled again in another folder', async () => {
    const fingerprintOfCopy = async (): Promise<string> => {
      vi.stubEnv('BARKSIM_CACHE', temporaryFolder('barksim-cache-'));
      const onBuild = vi.fn<() => void>();
      const { fingerprint } = await run(scenarioOf(checkOut(LIBRARY), 'D', { onBuild }), '1');
      expect(onBuild).toHaveBeenCalledTimes(1);
      return fingerprint;
    };
    expect(await fingerprintOfCopy()).toBe(await fingerprintOfCopy());
  });

  it('can have the layout of 2025, whose tester owns the persister and listens for Ctrl-C', async () => {
    const folder = checkOut(
      TINY.replace('"6.5840/labrpc"', '$&\n\t"6.5840/tester1"').replaceAll('*Persister', '*tester.Persister'),
    );
    const move = (from: string, to: string): void =>
      fs.renameSync(path.join(folder, 'src', from), path.join(folder, 'src', to));
    move('raft', 'raft1');
    fs.rmSync(path.join(folder, 'src/raft1/persister.go'));
    fs.mkdirSync(path.join(folder, 'src/tester1'));
    const imports = 'package tester\nimport ("os"; "os/signal")';
    const listener = 'func init() {\n\tsignal.Notify(make(chan os.Signal, 1), os.Interrupt)\n}\n';
    const persister = read('checkout/raft/persister.go').replace('package raft', imports);
    fs.writeFileSync(path.join(folder, 'src/tester1/persister.go'), persister + listener);
    expect((await run(scenarioOf(folder, 'A'))).verdict).toBe('pass');
  });

  it("doesn't compile if it lacks a part of the API", () => {
    const folder = checkOut(TINY.replace('func (rf *Raft) Snapshot(', 'func (rf *Raft) Other('));
    expect(() => scenarioOf(folder, 'A')).toThrow('missing method Snapshot');
  });

  it('is refused if it has CondInstallSnapshot, but no tester that shows whether to call it', () => {
    const folder = checkOut(`${TINY}\nfunc (rf *Raft) CondInstallSnapshot(int, int, []byte) bool { return true }\n`);
    expect(() => scenarioOf(folder, 'D')).toThrow('cannot tell whether to call CondInstallSnapshot');
  });

  it('is refused with an explanation if it has no lab', () => {
    expect(() => scenarioOf(temporaryFolder('barksim-checkout-'), 'A')).toThrow('cannot find a Raft lab in');
  });

  it("isn't blamed if Go's runtime has renamed a variable", async () => {
    const tools = temporaryFolder('barksim-go-');
    const script = `#!/bin/sh\nsed s/runtime.bloc/runtime.gone/ | PATH='${process.env['PATH']}' go "$@"\n`;
    fs.writeFileSync(path.join(tools, 'go'), script, { mode: 0o755 });
    vi.stubEnv('PATH', `${tools}:${process.env['PATH']}`);
    vi.stubEnv('BARKSIM_CACHE', temporaryFolder('barksim-cache-'));
    await expect(run(scenarioOf(checkOut(TINY), 'A'))).rejects.toThrow("barksim doesn't support your Go release");
  });

  it.for([
    ['exit 127', 'cannot run go'],
    ['echo go1.21.4', 'go1.21.4 is too old: expected Go 1.27 or later'],
  ])('needs a better Go than `%s`', ([script, message]) => {
    const tools = temporaryFolder('barksim-go-');
    fs.writeFileSync(path.join(tools, 'go'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    vi.stubEnv('PATH', tools);
    expect(() => scenarioOf(checkOut(TINY), 'A')).toThrow(message);
  });
});
