/** Checks that all of this Node.js version's APIs are classified. `npm run compare-nodes` runs it on each version. */
import { execFileSync } from 'node:child_process';
import { builtinModules, isBuiltin } from 'node:module';
import { expect, it, onTestFinished } from 'vitest';
import { withGuards } from '@barksim/sim-core/internal';
import { listSharedObjects } from '../../src/bindings/classified-bindings.ts';
import { findUnclassified, namesIn } from '../../src/confinement/classification.ts';
import { GLOBALS } from '../../src/confinement/globals.ts';
import { MODULE_ALIASES, MODULES, realModule, REFUSED_MODULES } from '../../src/confinement/modules.ts';
import { checkNodeVersion } from '../../src/node-internals/node-version.ts';
import { runPrograms } from '../support/run-programs.ts';

const AVAILABLE = Object.entries(MODULES).filter(([name]) => isBuiltin(`node:${name}`));

it('classifies every global', () => {
  // Use a new process, because the test runner adds globals. With `-e`, built-in modules also appear as globals.
  const list = 'console.log(JSON.stringify(Object.getOwnPropertyNames(globalThis)))';
  const names = JSON.parse(execFileSync(process.execPath, ['--input-type=module'], { input: list, encoding: 'utf8' }));
  const properties = (names as string[]).map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name) ?? {}]);
  expect(findUnclassified(Object.defineProperties({}, Object.fromEntries(properties)), GLOBALS)).toEqual([]);
});

it('in strict runs, also blocks state machines from every global that processes cannot use directly', () => {
  // These are either objects whose members are guarded individually, or harmless without another blocked function.
  const guardedInPart = namesIn(
    'clearImmediate clearInterval clearTimeout console crypto global globalThis performance process structuredClone',
  );
  // These only hold data. They're replaced in processes because the simulated `fetch` needs its own classes.
  const plain = namesIn('CloseEvent ErrorEvent FormData Headers MessageEvent Request Response');
  const names = namesIn(`${GLOBALS.simulated} ${GLOBALS.refused}`).filter(
    (name) => name in globalThis && !guardedInPart.includes(name) && !plain.includes(name),
  );
  for (const name of names)
    expect(() => withGuards(() => Reflect.get(globalThis, name)(), true)).toThrow(`${name} was called during a run`);
});

it('classifies every built-in module', () => {
  const known = [...Object.keys(MODULES), ...Object.keys(MODULE_ALIASES), ...REFUSED_MODULES];
  expect(builtinModules.filter((name) => !known.includes(name.replace('node:', '')))).toEqual([]);
});

it("classifies every member of the modules that reuse Node's own code", () => {
  const unclassified = AVAILABLE.filter(([, { passed }]) => passed !== undefined).flatMap(([name, classification]) =>
    findUnclassified(realModule(name), classification).map((member) => `${name}.${member}`),
  );
  expect(unclassified).toEqual([]);
});

it('classifies every member of the bindings', () => {
  const unclassified = listSharedObjects().flatMap((shared) =>
    findUnclassified(shared.owner ?? {}, shared).map((member) => `${member} of ${shared.name}`),
  );
  expect(unclassified).toEqual([]);
});

it('lets a process load every available module, and names each unsupported member in its error', async () => {
  const refused = AVAILABLE.map(([name, classification]) => [name, namesIn(classification.refused)]);
  const main = `
    for (const [name, members] of ${JSON.stringify(refused)}) {
      const module = process.getBuiltinModule('node:' + name);
      for (const member of members.filter((each) => each in module)) {
        try {
          module[member]();
          console.log('allowed', name, member);
        } catch ({ message }) {
          if (!message.includes(member) || !message.includes('not available')) console.log(message);
        }
      }
    }`;
  const { output, report } = await runPrograms({ main });
  expect(report.violations).toEqual([]);
  expect(output['main']!.filter((line) => !line.startsWith('barksim refused'))).toEqual([]);
  expect(output['main']!.length).toBeGreaterThan(40);
});

it("never exposes Node's real version of a simulated member", async () => {
  // Loading the real `node:domain` would change EventEmitter for later test files in this process.
  const real = AVAILABLE.filter(([name]) => name !== 'domain')
    .flatMap(([name, { simulated }]) =>
      namesIn(simulated).map((member) => ({ name, member, value: realModule(name)[member] })),
    )
    .filter(({ value }) => Object(value) === value);
  Object.assign(globalThis, { __real: real });
  onTestFinished(() => void Reflect.deleteProperty(globalThis, '__real'));
  const main = `
    for (const { name, member, value } of __real)
      if (process.getBuiltinModule(name)[member] === value) console.log(name, member);
    console.log('done');`;
  expect((await runPrograms({ main })).output['main']).toEqual(['done']);
});

it.each(['24.12.0', '27.1.0'])('rejects Node.js %s unless the user opts in', (version) => {
  expect(() => checkNodeVersion(version, {})).toThrow(/use Node.js 26, or set BARKSIM_ALLOW_UNTESTED_NODE=1/);
  expect(() => checkNodeVersion(version, { BARKSIM_ALLOW_UNTESTED_NODE: '1' })).not.toThrow();
});
