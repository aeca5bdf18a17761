/** Compiles the Go program to store.wasm. The optional argument selects the etcd/raft version. */
import { spawnSync } from 'node:child_process';

const FLAGS = new Map([
  ['3.7.0', []],
  ['3.6.0', ['-modfile=raft36.mod', '-tags=raft36']],
]);

function fail(message) {
  console.error(message);
  process.exit(2);
}

const [version = '3.7.0'] = process.argv.slice(2);
if (!FLAGS.has(version)) fail(`unknown etcd/raft version ${version}: expected ${[...FLAGS.keys()].join(' or ')}`);

const args = [
  'build',
  '-buildmode=c-shared',
  '-buildvcs=false',
  '-trimpath',
  '-o=../store.wasm',
  ...FLAGS.get(version),
];
const { error, status } = spawnSync('go', args, {
  cwd: new URL('guest', import.meta.url),
  env: { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' },
  stdio: 'inherit',
});
if (error !== undefined)
  fail(`cannot run go (${error.code}): expected Go 1.27 or later on the PATH. Install it from https://go.dev/dl`);
if (status !== 0) process.exit(status ?? 1);
console.log(`Built store.wasm with etcd/raft ${version}.`);
