// @ts-check
/**
 * `npm run fetch-oracles`: downloads other projects' histories and test vectors from pinned commits. Tests compare our
 * checkers and our Raft with their results. The files have their own licenses, so they go into a git-ignored folder.
 */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { scratchFile, WORKSPACE_ROOT } from './bootstrap/workspace.mjs';

/**
 * @typedef {object} History
 * @property {string} file
 * @property {string} model
 * @property {boolean} valid
 */

/**
 * @typedef {object} Source
 * @property {string} repository on GitHub
 * @property {string} commit
 * @property {Record<string, string>} folders maps each local folder name to its path in the repository
 * @property {string[]} [paths] extra git pathspecs; those starting with `:!` exclude files
 * @property {(clone: string) => History[]} [verdicts]
 */

/** @type {Record<string, Source>} */
const SOURCES = {
  'etcd-raft': {
    repository: 'etcd-io/raft',
    commit: 'cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2',
    folders: { confchange: 'confchange/testdata', quorum: 'quorum/testdata' },
  },
  porcupine: {
    repository: 'anishathalye/porcupine',
    commit: '55508eb201b314c218d7e8412c3ea4b9499a5f53',
    folders: { etcd: 'test_data/jepsen', kv: 'test_data/kv' },
    paths: ['porcupine_test.go'],
    verdicts(clone) {
      const tests = fs.readFileSync(path.join(clone, 'porcupine_test.go'), 'utf8');
      const ofEtcd = Array.from(tests.matchAll(/^\tcheckJepsen\(t, (\d+), (true|false)\)/gm), ([, log, valid]) => ({
        file: `etcd/etcd_${log.padStart(3, '0')}.log`,
        model: 'cas-register',
        valid: valid === 'true',
      }));
      const ofKv = ['c01-ok', 'c01-bad', 'c10-ok', 'c10-bad'].map((name) => ({
        file: `kv/${name}.txt`,
        model: 'key-value',
        valid: name.endsWith('ok'),
      }));
      return [...ofEtcd, ...ofKv];
    },
  },
  knossos: {
    repository: 'jepsen-io/knossos',
    commit: '9b2c79e93c601fff49d7886963cc4fd7b61b728d',
    folders: { 'cas-register': 'data/cas-register' },
    paths: [':!*mongodb*', ':!*.html'],
    verdicts: (clone) =>
      ['good', 'bad'].flatMap((verdict) =>
        fs
          .readdirSync(path.join(clone, 'data/cas-register', verdict))
          .filter((name) => name.endsWith('.edn'))
          .map((name) => ({
            file: `cas-register/${verdict}/${name}`,
            model: 'cas-register',
            valid: verdict === 'good',
          })),
      ),
  },
  elle: {
    repository: 'ligurio/elle-cli',
    commit: '0e3fd6ea923f8c2f1ee89f153e0e413530b1fa43',
    folders: { elle: 'histories/elle', jepsen: 'histories/jepsen' },
    paths: [':!*bank-tidb*'],
    // These come from elle-cli's test.sh.
    verdicts: () => [
      { file: 'elle/rw-register.edn', model: 'rw-register', valid: true },
      { file: 'elle/paper-example.edn', model: 'list-append', valid: false },
      { file: 'jepsen/counter.edn', model: 'counter', valid: true },
      { file: 'jepsen/set.edn', model: 'set', valid: true },
      { file: 'jepsen/bank.edn', model: 'bank', valid: true },
      { file: 'jepsen/bank-negative-balances.json', model: 'bank', valid: false },
      { file: 'jepsen/long-fork.edn', model: 'long-fork', valid: false },
    ],
  },
};

/**
 * @param {Source} source
 * @param {string} target
 */
function download({ repository, commit, folders, paths = [], verdicts }, target) {
  const clone = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-oracle-'));
  /** @param {string[]} args */
  const git = (...args) => execFileSync('git', ['-c', 'core.autocrlf=false', ...args], { cwd: clone, stdio: 'pipe' });
  try {
    git('init');
    git('remote', 'add', 'origin', `https://github.com/${repository}`);
    git('fetch', '--depth=1', '--filter=blob:none', 'origin', commit);
    git('checkout', commit, '--', ...Object.values(folders), ...paths);
    for (const [name, folder] of Object.entries(folders))
      fs.cpSync(path.join(clone, folder), path.join(target, name), { recursive: true });
    if (verdicts !== undefined)
      fs.writeFileSync(path.join(target, 'verdicts.json'), JSON.stringify({ histories: verdicts(clone) }));
  } finally {
    fs.rmSync(clone, { recursive: true });
  }
}

for (const [name, source] of Object.entries(SOURCES)) {
  try {
    download(source, path.join(scratchFile(WORKSPACE_ROOT, 'oracles'), name));
    console.log(`${source.repository} at ${source.commit.slice(0, 8)}`);
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    console.error(`${message.trim()}\nCannot download ${source.repository}. This needs git, and access to github.com.`);
    process.exit(3);
  }
}
