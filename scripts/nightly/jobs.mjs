// @ts-check
/** The nightly jobs. Most steps take about a minute, so little work is lost when time runs out. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { databaseOf } from '../../applications/case.mjs';
import { CASES } from '../applications/page.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { PLATFORMS } from '../platforms/platforms.mjs';
import { COMBINATIONS } from '../user-projects/tools.mjs';
import { rotated } from './schedule.mjs';

/** @import { Job, Need, Step } from './schedule.mjs' */

/** A nightly run's seed selects a range of this many seeds. */
export const SEEDS_PER_NIGHT = 10_000_000;
const TEST_SHARDS = 80;
const BUGS_PER_STEP = 15;
const MUTANTS_PER_STEP = 10;
const MUTANTS_PER_NIGHT = 1_000;
const MUTANT_NIGHTS = 10_000;
/** The Node.js release whose test suite we run. `known-failures.json` refers to its files. */
const NODE_TESTS = 'v26.7.0';
const INSTALL_TOOLS = 'npm run -s install-test-tools';

/** Imports a file when a job starts. Files in `dist` do not exist before the build. */
const load = (/** @type {string} */ file) => import(pathToFileURL(path.join(WORKSPACE_ROOT, file)).href);
const succeeds = (/** @type {string} */ line) => spawnSync('sh', ['-c', line], { cwd: WORKSPACE_ROOT }).status === 0;
const numbers = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => index + 1);

/** @type {(name: string, test: string, line?: string) => Need} */
const need = (name, test, line = INSTALL_TOOLS) => ({ name, line, isPresent: () => succeeds(test) });

/** @type {(name: string, file: string, product: string) => Need} */
const server = (name, file, product) => ({
  name,
  line: INSTALL_TOOLS,
  async isPresent() {
    const { findInstallation } = await load('packages/servers/dist/supervised/installation.js');
    const { [product]: wanted } = await load(`packages/servers/dist/${file}`);
    try {
      return findInstallation(wanted, {}) !== undefined;
    } catch {
      return false;
    }
  },
});

const COMPILER = need('a C compiler', 'command -v cc');
const SQLITE_HEADERS = need("SQLite's headers", "echo '#include <sqlite3.h>' | cc -E -");
/** @type {Record<string, Need>} keyed by database kind, which is also how real server scenarios' names begin */
const SERVERS = {
  postgres: server('PostgreSQL', 'postgres/launch.js', 'POSTGRES'),
  mysql: server('MariaDB or MySQL', 'mysql/launch.js', 'MYSQL'),
  mongo: server('MongoDB', 'mongo/launch.js', 'MONGO'),
  redis: server('Redis', 'redis/launch.js', 'REDIS'),
  etcd: need('etcd', 'command -v etcd'),
  nats: need('NATS', 'PATH="$PATH:/usr/sbin" command -v nats-server'),
};
const needsOfServer = (/** @type {string | undefined} */ kind) => (kind === undefined ? [] : [COMPILER, SERVERS[kind]]);

const TEST_TOOLS = { name: 'the test tools', line: INSTALL_TOOLS };
const EDITOR = {
  name: 'code-server',
  line: INSTALL_TOOLS,
  isPresent: async () =>
    (await load('packages/barksim/test/support/find-code-server.mjs')).findCodeServer() !== undefined,
};
const ORACLES = need(
  'test data from other projects',
  'test -d .barksim/oracles/elle || test -d ../shared/data',
  'npm run -s fetch-oracles',
);
const TARBALL = { name: 'the packed barksim', line: 'npm run -s pack' };
const APPLICATIONS = {
  name: 'the application dependencies',
  line: 'npm run -s test:applications -- --tarball barksim.tgz --install',
};
const RAFTS = {
  name: 'two Raft packages',
  line: 'cd applications/rafts && rm -rf node_modules && npm install --ignore-scripts --no-package-lock',
};
const ASYNC_RAFT = {
  name: 'a project with the async Raft',
  line: [
    'rm -rf .barksim/async-raft && cp -r examples/async-raft .barksim && cd .barksim/async-raft',
    'mkdir node_modules src/node_modules && ln -s ../../../packages/barksim node_modules',
    'ln -s ../../../../packages/processes/node_modules/@grpc src/node_modules',
  ].join(' && '),
};
const RUST_RAFT = {
  name: 'the Rust Raft, built with Cargo',
  line: [
    'rm -rf .barksim/rust-raft && cp -r examples/rust-raft .barksim && cd .barksim/rust-raft',
    'rm -rf node_modules && mkdir node_modules && ln -s ../../../packages/barksim node_modules',
    'cargo build --locked --target-dir target',
  ].join(' && '),
};
const HISTORY = need(
  'the full git history',
  'git rev-parse --is-shallow-repository | grep false',
  'git fetch --unshallow',
);
const ARM64 = need(
  'Debian with an emulator and a compiler for arm64',
  'grep -x ID=debian /etc/os-release && command -v qemu-system-aarch64 && ' +
    'command -v aarch64-linux-gnu-gcc && command -v cpio',
  `grep -x ID=debian /etc/os-release && ${INSTALL_TOOLS} -- --arm64`,
);

const NEW_NAMESPACES = 'unshare --map-root-user --net --pid --kill-child --mount-proc';
const NAMESPACES = {
  name: 'user namespaces and iproute2',
  line: `${NEW_NAMESPACES} ip link set lo up`,
};

/** @type {(name: string, program: string, packages: string) => Need} Installs packages into `.barksim/NAME`. */
const condaNeed = (name, program, packages) =>
  need(
    `${name} from conda-forge`,
    `test -x .barksim/${name}/bin/${program}`,
    `micromamba create --yes --channel conda-forge --prefix "$PWD/.barksim/${name}" ${packages}`,
  );

/** Returns Node's own tests. */
function suiteOfNode() {
  const folder = `.barksim/node-${NODE_TESTS}`;
  const download = [
    `rm -rf ${folder}.partial`,
    `git clone --depth 1 --filter blob:none --sparse -b ${NODE_TESTS} https://github.com/nodejs/node ${folder}.partial`,
    `git -C ${folder}.partial sparse-checkout set test`,
    // The tests are CommonJS, unlike the package around them.
    `echo {} > ${folder}.partial/package.json`,
    `mv ${folder}.partial ${folder}`,
  ];
  return {
    folder,
    suite: need(`the Node.js ${NODE_TESTS} tests from GitHub`, `test -d ${folder}`, download.join(' && ')),
  };
}

/**
 * @param {number} seed the nightly run's seed
 * @returns {Job[]}
 */
export function jobsOf(seed) {
  /** Returns the range of new seeds for a round. */
  function seeds(/** @type {number} */ count, round = 0) {
    const first = seed * SEEDS_PER_NIGHT + round * count;
    return `${first}..${first + count - 1}`;
  }

  /** @type {(scenario: string, range: string, project?: string) => Step} */
  function fuzz(scenario, range, project = '.') {
    const barksim = path.relative(project, 'packages/barksim/bundle/main.js');
    const line = `cd ${project} && node ${barksim} fuzz ${scenario} --seeds ${range} --out "$OUT"`;
    return { name: `${scenario} ${range}`, line };
  }

  /** @type {<T>(items: readonly T[], toSteps: (item: T) => Step | Step[]) => Step[]} */
  const forEach = (items, toSteps) => rotated(items, seed).flatMap(toSteps);

  return [
    {
      name: 'long-tests',
      steps: () =>
        forEach(numbers(TEST_SHARDS), (shard) => ({
          name: `shard ${shard}`,
          // Without --bail, a step that is stopped would lose its failures.
          line: `BARKSIM_NIGHTLY=1 npm run -s test:long -- --shard ${shard}/${TEST_SHARDS} --bail 1`,
          wants: [TEST_TOOLS, SERVERS.mongo, EDITOR, ORACLES],
        })),
    },
    { name: 'fuzz-raft', repeats: true, steps: (round) => [fuzz('raft/swarm', seeds(500, round))] },
    { name: 'fuzz-barkfs', repeats: true, steps: (round) => [fuzz('barkfs/swarm', seeds(100, round))] },
    {
      name: 'raft-controls',
      repeats: true,
      steps: (round) => [
        ...forEach(['udp', 'tcp', 'http', 'grpc', 'long-timeouts'], (name) => ({
          ...fuzz(name, seeds(10, round), '.barksim/async-raft'),
          needs: [ASYNC_RAFT],
        })),
        { ...fuzz('cluster', seeds(25, round), '.barksim/rust-raft'), needs: [COMPILER, RUST_RAFT] },
      ],
    },
    {
      name: 'real-servers',
      repeats: true,
      steps(round) {
        const files = fs.readdirSync(path.join(WORKSPACE_ROOT, 'packages/benchmarks/real-servers'));
        const names = files.filter((file) => file.endsWith('.sim.mjs')).map((file) => file.split('.')[0]);
        return forEach(names, (name) => ({
          name: `${name} ${seeds(10, round)}`,
          line: `node packages/benchmarks/dist/real-servers/main.js ${name} --seeds ${seeds(10, round)}`,
          needs: needsOfServer(name.split('-')[0]),
        }));
      },
    },
    {
      name: 'published-bugs',
      async steps() {
        /** @type {{ BUGS: { name: string }[] }} */
        const { BUGS } = await load('packages/benchmarks/dist/published-bugs/catalog.js');
        const command = 'node packages/benchmarks/dist/published-bugs/main.js';
        return forEach(BUGS, ({ name }) => ({
          name,
          // The control doubles this time, and a step has to finish within an hour.
          line: `${command} ${name} --minutes 20 --out "$OUT"`,
          needs: [COMPILER, { name: `the programs for ${name}`, line: `${command} ${name} --install` }],
        }));
      },
    },
    {
      name: 'applications',
      steps() {
        const cases = CASES.map((each) => ({
          name: `${each.name} ${seeds(40)}`,
          line: `npm run -s test:applications -- ${each.name} --tarball barksim.tgz --seeds ${seeds(40)}`,
          needs: [...needsOfServer(databaseOf(each)?.kind), TARBALL, APPLICATIONS],
        }));
        const rafts = { name: 'rafts', line: 'cd applications/rafts && npm test', needs: [TARBALL, RAFTS] };
        return rotated([...cases, rafts], seed);
      },
    },
    {
      name: 'harm-zoo',
      async steps() {
        const file = new URL('../../packages/scenarios/test/golden/known-bugs.json', import.meta.url);
        const ids = Object.keys(JSON.parse(fs.readFileSync(file, 'utf8')));
        return forEach(ids, (id) => ({ name: id, line: `npm run -s zoo:harm -- ${id} --name ${seed}` }));
      },
    },
    {
      name: 'zoo',
      async steps() {
        /** @type {{ scenarios: { name: string, bugs: { id: string }[] }[] }} */
        const { scenarios } = await load('packages/scenarios/dist/index.js');
        const ids = scenarios.flatMap(({ name, bugs }) => (name.endsWith('/swarm') ? bugs.map(({ id }) => id) : []));
        const search = 'npm run -s zoo -- --seeds 3000';
        const searches = forEach(numbers(Math.ceil(ids.length / BUGS_PER_STEP)), (number) => {
          const group = ids.slice((number - 1) * BUGS_PER_STEP, number * BUGS_PER_STEP);
          return { name: `${group[0]} to ${group.at(-1)}`, line: `${search} --bug ${group.join(',')}` };
        });
        // A small group's rates are too noisy to compare, so the last step covers all the bugs.
        return [...searches, { name: 'the rates of all bugs', line: `${search} --compare` }];
      },
    },
    {
      name: 'protocol-zoo',
      async steps() {
        /** @type {{ PROTOCOLS: { name: string }[], readBugs: () => { name: string }[] }} */
        const { PROTOCOLS, readBugs } = await load('packages/benchmarks/dist/protocol-zoo/catalog.js');
        /** @type {(options: string) => (chosen: { name: string }) => Step} */
        const stepWith = (options) => (chosen) => ({
          name: chosen.name,
          line: `npm run -s zoo:protocols -- ${chosen.name} --range ${seed} ${options}`,
          needs: chosen.name.startsWith('go-raft') ? [COMPILER, TEST_TOOLS] : [],
        });
        const controls = forEach(PROTOCOLS, stepWith('--repeats 0 --correct 100'));
        return [...controls, ...forEach(readBugs(), stepWith('--repeats 1'))];
      },
    },
    {
      name: 'service-zoo',
      async steps() {
        /** @type {{ name: string, control: string, server?: string }[]} */
        const bugs = (await load('packages/benchmarks/dist/service-zoo/catalog.js')).readBugs();
        return forEach(bugs, (bug) => {
          const needs = bug.server === undefined ? [] : needsOfServer(bug.server);
          const search = { name: bug.name, line: `npm run -s zoo:services -- ${bug.name}`, needs };
          if (bugs.find(({ control }) => control === bug.control) !== bug) return search;
          return [search, { ...fuzz(bug.control, seeds(200), 'packages/benchmarks/service-zoo'), needs }];
        });
      },
    },
    {
      name: 'litmus',
      async steps() {
        /** @type {{ CASES: { name: string }[] }} */
        const { CASES: cases } = await load('packages/benchmarks/litmus/cases.mjs');
        return forEach(cases, ({ name }) => ({
          name,
          line: `npm run -s litmus -- ${name} --first ${seed * SEEDS_PER_NIGHT}`,
          needs: [COMPILER, SQLITE_HEADERS],
        }));
      },
    },
    {
      name: 'mutants',
      repeats: true,
      steps(round) {
        // The list of mutants wraps around, so any position will do.
        const first = (seed % MUTANT_NIGHTS) * MUTANTS_PER_NIGHT + round * MUTANTS_PER_STEP;
        const recorded = round === 0 ? ' --recorded' : '';
        const sample = `--first ${first} --count ${MUTANTS_PER_STEP} --seed ${first}${recorded}`;
        return ['raft', 'barkfs'].map((system) => ({
          name: `${system} ${first}`,
          line: `npm run -s mutants -- ${system} ${sample}`,
        }));
      },
    },
    {
      name: 'stories',
      steps: () =>
        forEach(['raft', 'barkfs', 'course', 'tuning', 'tuning-shrunk', 'held-out', 'held-out-shrunk'], (name) => ({
          name,
          line: `npm run -s zoo:stories -- ${name}`,
        })),
    },
    {
      name: 'tools',
      steps: () =>
        forEach(numbers(COMBINATIONS.length), (row) => ({
          name: `row ${row}`,
          line: `npm run -s try-as-user -- --tools ${row}`,
        })),
    },
    {
      name: 'speed',
      async steps() {
        /** @type {{ CAMPAIGNS: { scenario: string }[] }} */
        const { CAMPAIGNS } = await load('packages/benchmarks/dist/speed/campaigns.js');
        return forEach(CAMPAIGNS, ({ scenario }) => ({
          name: scenario,
          line: `npm run -s bench -- ${scenario}`,
          needs: [HISTORY],
        }));
      },
    },
    {
      name: 'tests-of-node',
      async steps() {
        /** @type {{ AREAS: string[] }} */
        const { AREAS } = await load('packages/processes/conformance/areas.mjs');
        const { folder, suite } = suiteOfNode();
        return forEach(AREAS, (area) => ({
          name: area,
          line: `node packages/processes/conformance/run.mjs ${folder} ${area}-`,
          needs: [suite],
        }));
      },
    },
    {
      name: 'templates',
      steps: () => [
        {
          name: 'the Kubernetes manifest',
          line: `PATH="$PWD/.barksim/kubernetes/bin:$PATH" ${NEW_NAMESPACES} node scripts/nightly/try-manifest.mjs`,
          needs: [NAMESPACES, condaNeed('kubernetes', 'kubectl', 'etcd kubernetes-server kubernetes-client')],
        },
        {
          name: 'the generated workflow',
          line: 'PATH="$PWD/.barksim/act/bin:$PATH" node scripts/nightly/try-workflow.mjs',
          needs: [TARBALL, condaNeed('act', 'act', 'act')],
        },
      ],
    },
    {
      name: 'platforms',
      steps: () =>
        forEach(Object.entries(PLATFORMS), ([name, { needs }]) => ({
          name,
          line: `npm run -s compare-platforms -- --on ${name} --all`,
          needs: needs.map((program) => need(program, `command -v ${program}`, `${INSTALL_TOOLS} -- --emulators`)),
        })),
    },
    { name: 'arm64', steps: () => [{ name: 'an emulated machine', line: 'npm run -s test:arm64', needs: [ARM64] }] },
  ];
}
