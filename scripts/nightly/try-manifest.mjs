// @ts-check
/**
 * Runs the Kubernetes manifest against a real API server and Job controller, and evicts one shard. This script stands
 * in for the kubelet, so images, volumes and security contexts have no effect on the pods' commands.
 *
 * Its nightly job starts it in private network and PID namespaces, so the servers are unreachable, and end with it.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { UserFolder } from '../user-projects/user-folder.mjs';

const BARKSIM = path.join(WORKSPACE_ROOT, 'packages/barksim');
const MAX_WAIT_SECONDS = 120;
const TOKEN = randomUUID();
const SCENARIO = `
import { defineScenario, program } from 'barksim';

const node = program({
  start(self) {
    self.after(1_000, 'draw');
    return {};
  },
  timers: {
    draw(_state, self) {
      if (self.random.int(1, 1_000) === 1) throw new Error('a rare bug');
    },
  },
});

export default defineScenario({ name: 'counter', nodes: { node }, faults: [], rules: { disable: ['checks/exist'] } });`;

const folder = new UserFolder('kubernetes', []);
const results = path.join(folder.path, 'results');

function writeProject() {
  const manifest = fs
    .readFileSync(path.join(BARKSIM, 'templates/kubernetes.yml'), 'utf8')
    .replaceAll(/(?<=^ +(?:SHARDS|completions|parallelism): '?)8/gm, '2')
    .replace('TIME: 30m', 'TIME: 20s')
    .replace("WORKERS: '2'", "WORKERS: '1'")
    .replace('RESULTS: /results', `RESULTS: ${results}`)
    .replace('CACHE: /tmp/barksim', `CACHE: ${folder.path}/cache`);
  const server = { server: 'https://127.0.0.1:6443', 'insecure-skip-tls-verify': true };
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
  folder.write({
    'package.json': '{}',
    'sim/counter.sim.mjs': SCENARIO,
    'node_modules/.bin/barksim': `#!/bin/sh\nexec node "${BARKSIM}/bundle/main.js" "$@"`,
    'kubernetes.yml': manifest,
    // A shard doesn't count hidden folders as code, so the servers' changing files can't keep it from resuming.
    '.cluster/key': String(privateKey.export({ type: 'pkcs1', format: 'pem' })),
    '.cluster/tokens': `${TOKEN},admin,admin,system:masters`,
    '.cluster/config': JSON.stringify({
      'current-context': 'test',
      contexts: [{ name: 'test', context: { cluster: 'test', user: 'admin' } }],
      clusters: [{ name: 'test', cluster: server }],
      users: [{ name: 'admin', user: { token: TOKEN } }],
    }),
  });
  fs.chmodSync(path.join(folder.path, 'node_modules/.bin/barksim'), 0o755);
  fs.symlinkSync(BARKSIM, path.join(folder.path, 'node_modules/barksim'));
}

/** Starts a server in the background. `line` is split at whitespace. */
function startServer(/** @type {string} */ line) {
  const [program, ...args] = line.split(/\s+/);
  const log = fs.openSync(path.join(folder.path, `.cluster/${program}.log`), 'w');
  spawn(program, args, { cwd: path.join(folder.path, '.cluster'), stdio: ['ignore', log, log] }).unref();
}

/** Runs kubectl, and returns its output, or undefined if it fails. `line` is split at spaces. */
function tryKubectl(/** @type {string} */ line, input = '') {
  const args = ['--kubeconfig=.cluster/config', '--cache-dir=.cluster/cache', ...line.split(' ')];
  const { status, stdout, stderr } = spawnSync('kubectl', args, { cwd: folder.path, input, encoding: 'utf8' });
  process.stderr.write(stderr);
  return status === 0 ? stdout : undefined;
}

function kubectl(/** @type {string} */ line, input = '') {
  return tryKubectl(line, input) ?? assert.fail(`kubectl ${line} failed`);
}

/** @type {<T>(what: string, find: () => T | undefined) => Promise<T>} */
async function waitFor(what, find) {
  for (let seconds = 0; seconds < MAX_WAIT_SECONDS; seconds += 1) {
    const found = find();
    if (found !== undefined) return found;
    await sleep(1_000);
  }
  throw new Error(`Gave up waiting for ${what}. The servers' logs are in ${folder.path}/.cluster.`);
}

async function startCluster() {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  startServer('etcd --unsafe-no-fsync');
  // The advertised address can't be a loopback address, and is never used.
  startServer(`kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=. --token-auth-file=tokens
    --advertise-address=192.0.2.1 --endpoint-reconciler-type=none --disable-admission-plugins=ServiceAccount
    --service-account-issuer=test --service-account-key-file=key --service-account-signing-key-file=key`);
  await waitFor('the API server', () =>
    tryKubectl('label namespace default pod-security.kubernetes.io/enforce=restricted'),
  );
  startServer('kube-controller-manager --kubeconfig=config --controllers=job --leader-elect=false --secure-port=0');
}

/** Waits for a pending pod with this label, and runs its command. `ended` resolves to its exit status. */
async function startPod(/** @type {string} */ label) {
  const query = `get pods --selector=${label} --field-selector=status.phase=Pending --output=json`;
  const { metadata, spec } = await waitFor(`a pod with ${label}`, () => JSON.parse(kubectl(query)).items[0]);
  const [{ name, command }] = spec.containers;
  const report = (/** @type {string} */ phase, /** @type {object} */ state) => {
    const patch = JSON.stringify({ status: { phase, containerStatuses: [{ name, state }] } });
    kubectl(`patch pod ${metadata.name} --subresource=status --type=merge --patch=${patch}`);
  };
  const { data } = JSON.parse(kubectl('get configmap barksim --output=json'));
  const index = metadata.annotations?.['batch.kubernetes.io/job-completion-index'];
  const env = { PATH: process.env['PATH'], ...data, JOB_COMPLETION_INDEX: index };
  report('Running', { running: {} });
  const child = spawn(command[0], command.slice(1), { cwd: folder.path, env, stdio: 'inherit' });
  const ended = once(child, 'exit').then(([code, /** @type {NodeJS.Signals} */ signal]) => {
    const exitCode = code ?? 128 + Reflect.get(os.constants.signals, signal);
    report(exitCode === 0 ? 'Succeeded' : 'Failed', { terminated: { exitCode } });
    return exitCode;
  });
  return { metadata, child, ended };
}

const startShard = (/** @type {number} */ index) => startPod(`batch.kubernetes.io/job-completion-index=${index}`);

writeProject();
await startCluster();
kubectl('apply --warnings-as-errors --filename=kubernetes.yml');
const other = await startShard(1);
const evicted = await startShard(0);
await waitFor('a failure file', () => fs.globSync('1/1/*.json', { cwd: results })[0]);
const { name } = evicted.metadata;
const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
kubectl(`create --raw=/api/v1/namespaces/default/pods/${name}/eviction --filename=-`, JSON.stringify(eviction));
evicted.child.kill('SIGTERM');
assert.equal(await evicted.ended, 130, 'the shard handles SIGTERM, and stops in time');

const replacement = await startShard(0);
const retries = replacement.metadata.annotations['batch.kubernetes.io/job-index-failure-count'];
assert.equal(retries, '0', "an eviction doesn't use up a retry");
assert.deepEqual([await replacement.ended, await other.ended], [1, 1], 'both shards find the bug');
const attempts = fs.globSync(`${results}/1/1/*.shard`).map((file) => JSON.parse(fs.readFileSync(file, 'utf8')));
assert.deepEqual(
  attempts.map(({ startedAt }) => startedAt),
  [attempts[0].startedAt, attempts[0].startedAt],
  'the replacement resumes the first attempt',
);
// The Job would never end if it retried a violation, because nothing starts the new pod.
kubectl(`wait job/barksim-fuzz --for=jsonpath={.status.conditions[0].status}=True --timeout=${MAX_WAIT_SECONDS}s`);

kubectl('patch job/barksim-merge --patch={"spec":{"suspend":false}}');
const merge = await startPod('job-name=barksim-merge');
assert.equal(await merge.ended, 1, 'the merge reports the bug');
const report = spawnSync('node_modules/.bin/barksim', ['merge', '--json', 'results/1/1', 'results/1/2'], {
  cwd: folder.path,
  encoding: 'utf8',
  maxBuffer: Infinity,
});
assert.equal(JSON.parse(report.stdout).missing, undefined, 'no results are missing');
kubectl(`wait job/barksim-merge --for=condition=Failed --timeout=${MAX_WAIT_SECONDS}s`);
folder.remove();
