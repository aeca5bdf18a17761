// @ts-check
/**
 * `npm run demo`: shows barksim in about a minute. Every step prints its command. If a command has an unexpected exit
 * status, the demo stops with exit status 1.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';

const MAIN = path.join(WORKSPACE_ROOT, 'packages', 'barksim', 'bundle', 'main.js');
const OUT = path.join('barksim-failures', 'demo');
const HAS_COLOR = process.stdout.isTTY === true && !process.env.NO_COLOR;

/** Exit statuses of barksim. */
const [PASS, VIOLATION] = [0, 1];

/** @param {string} text */
function chapter(text) {
  console.log(HAS_COLOR ? `\n\u001B[1m${text}\u001B[0m` : `\n${text}`);
}

/**
 * @param {readonly string[]} args
 * @param {number} expectedStatus
 */
function barksim(args, expectedStatus) {
  console.log(`$ npm run -s barksim -- ${args.join(' ')}\n`);
  // barksim then prints commands as `npm run -s barksim -- ...`.
  const env = { ...process.env, npm_lifecycle_event: 'barksim' };
  const { status, signal } = spawnSync(process.execPath, [MAIN, ...args], {
    cwd: WORKSPACE_ROOT,
    stdio: 'inherit',
    env,
  });
  if (status === expectedStatus) return;
  console.error(`\nExpected exit status ${expectedStatus}, but got ${signal ?? status}.`);
  process.exit(status === 130 || signal === 'SIGINT' ? 130 : 1);
}

fs.rmSync(path.join(WORKSPACE_ROOT, OUT), { recursive: true, force: true });

chapter('1. Find a bug. This Raft commits entries of earlier terms by counting replicas (figure 8 of the Raft paper).');
barksim(['fuzz', 'raft/swarm', '--bug', 'R1', '--seeds', '1..200', '--bail', '--out', OUT], VIOLATION);

chapter('2. Replay the failure. The violation occurs at the same event, on every machine.');
const file = fs.readdirSync(path.join(WORKSPACE_ROOT, OUT)).find((name) => name.endsWith('.small.json'));
barksim(['replay', path.join(OUT, String(file))], VIOLATION);

chapter('3. Test the correct Raft in 2,000 clusters, each with different faults.');
barksim(['fuzz', 'raft/swarm', '--seeds', '2000', '--out', OUT], PASS);

chapter('4. Watch BarkFS, a distributed file system, lose a server and keep its file.');
barksim(['run', 'barkfs/tour', '--out', OUT], PASS);

chapter('Next steps');
console.log(`  npm run -s barksim -- list                           list scenarios and known bugs
  npm run -s barksim -- run raft/swarm --seed 8812     run a seed
  npm run -s barksim -- debug ${path.join(OUT, String(file))}
                                                       step through the failure above
  npm test                                             run all tests`);
