// Times steps by line near the end of a run, each with its variables. The arguments are those of `barksim debug`.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const MAIN = fileURLToPath(new URL('../packages/barksim/bundle/main.js', import.meta.url));
const STEPS = 9;

const child = spawn(process.execPath, [MAIN, 'debug', ...process.argv.slice(2)], {
  stdio: ['pipe', 'pipe', 'inherit'],
});
const output = createInterface({ input: child.stdout })[Symbol.asyncIterator]();

/**
 * Returns the wall-clock time of commands. The debugger repeats a comment once they have ended.
 *
 * @param {string[]} commands
 */
async function millisOf(...commands) {
  const start = performance.now();
  child.stdin.write(`${commands.join('\n')}\n# done\n`);
  for (;;) {
    const { value, done } = await output.next();
    if (done || value.startsWith('error:')) throw new Error(value ?? 'the debugger has ended');
    if (value.endsWith('# done')) return performance.now() - start;
  }
}

await millisOf('goto end', 'violation');
console.log(`first line: ${Math.round(await millisOf('back into'))} ms`);
for (const step of ['back over', 'over']) {
  const times = [];
  for (let count = 0; count < STEPS; count += 1) times.push(Math.round(await millisOf(step, 'locals')));
  times.sort((one, other) => one - other);
  console.log(`${step}: median ${times[STEPS >> 1]} ms, slowest ${times.at(-1)} ms`);
}
child.stdin.end();
