/** Compares each function that a process can reach with its counterpart in plain Node.js. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { isBuiltin } from 'node:module';
import { expect, it } from 'vitest';
import { namesIn } from '../../src/confinement/classification.ts';
import { GLOBALS } from '../../src/confinement/globals.ts';
import { MODULES } from '../../src/confinement/modules.ts';
import { runPrograms } from '../support/run-programs.ts';

/** Skips globals that duplicate a module or lead to all other globals, and modules that are mostly unsupported. */
const LEFT_OUT = namesIn('console process global globalThis localStorage node:inspector node:repl');

const ROOTS = {
  globals: namesIn(`${GLOBALS.passed} ${GLOBALS.simulated}`).filter((name) => !LEFT_OUT.includes(name)),
  // Loading `node:domain` changes all emitters, so it comes last.
  modules: [...Object.keys(MODULES).filter((name) => name !== 'domain'), 'domain']
    .map((name) => `node:${name}`)
    .filter((name) => isBuiltin(name) && !LEFT_OUT.includes(name)),
  refused: Object.entries(MODULES).flatMap(([name, { refused }]) =>
    namesIn(refused).flatMap((key) => [`node:${name}.${key}`, `node:${name.replace('/', '.')}.${key}`]),
  ),
};

/** Traits where a replacement can be more permissive than the original. */
const PERMISSIONS = ['new', 'writable', 'configurable'];

/** Patterns that match `PATH TRAIT` strings. `docs/reference/node-support.md` summarizes these differences. */
const KNOWN_DIFFERENCES = [
  // barksim uses method syntax, whereas Node.js assigns plain or native functions.
  /^node:[^.]+\.[^.]+\.prototype\.\S+ (?:name|length|new|enumerable)$/,
  /^(?:MessagePort|BroadcastChannel|PerformanceObserver)\.\S+ (?:name|length|new|enumerable)$/,
  /\b(?:subtle|performance|scheduler|globalAgent|parsers)\.\S+ (?:name|length|new|enumerable)$/,
  // barksim implements these modules without copying traits from Node's own.
  /^node:(?:cluster|console|module|process|sqlite|tty)\.\S+ (?:name|length|new|enumerable)$/,
  // Vitest has replaced the original.
  /^Error\.prepareStackTrace name$/,
  // The standard streams are one-way and aren't terminals. TLS socket methods are defined on the instance.
  /^node:(?:process\.std|tty\.|tls\.TLSSocket\.prototype)\S+ missing$/,
  // Not simulated yet.
  /\b(?:locks\.\w+|MessagePort\.prototype\.dispatchEvent|console\.context) missing$/,
];

type Functions = Record<string, Record<string, unknown>>;

function listDifferences(real: Functions, simulated: Functions): string[] {
  return Object.entries(real).flatMap(([path, traits]) => {
    if (simulated[path] === undefined) return `${path} missing`;
    return Object.entries(traits)
      .filter(([trait, value]) => simulated[path]![trait] !== value && (value === true || !PERMISSIONS.includes(trait)))
      .map(([trait]) => `${path} ${trait}`);
  });
}

it('replaced functions match their originals in name, length, members, attributes and support for `new`', async () => {
  const main = `${fs.readFileSync(new URL('describe-built-ins.mjs', import.meta.url), 'utf8')}
    console.log(JSON.stringify(describeBuiltIns(${JSON.stringify(ROOTS)})));`;
  const options = { input: main, encoding: 'utf8', maxBuffer: Infinity } as const;
  const real = JSON.parse(execFileSync(process.execPath, ['--no-warnings', '--input-type=module'], options));
  expect(real['Buffer.allocUnsafeSlow']).toMatchObject({ new: true });
  expect(real['setTimeout.@custom']).toMatchObject({ name: 'setTimeout' });

  const { output, report } = await runPrograms({ main });
  expect(report.violations).toEqual([]);
  const differences = listDifferences(real, JSON.parse(output['main']!.find((line) => line.startsWith('{'))!));
  expect(differences.filter((each) => !KNOWN_DIFFERENCES.some((known) => known.test(each)))).toEqual([]);
});
