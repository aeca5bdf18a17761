import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

const PROGRAMS = {
  'unsettled await': 'await new Promise(() => {})',
  'unsettled await with code 0': 'process.exitCode = 0; await new Promise(() => {})',
  'unsettled await with code 5': 'process.exitCode = 5; await new Promise(() => {})',
  'unsettled await with a reset code': 'process.on("exit", () => (process.exitCode = 0)); await new Promise(() => {})',
  'listener throws': 'process.on("exit", () => { throw new Error(); })',
  'listener sets a code and throws': 'process.on("exit", () => { process.exitCode = 3; throw new Error(); })',
  'listener throws in exit(3)': 'process.on("exit", () => { throw new Error(); }); setTimeout(process.exit, 1, 3)',
  'listener throws in exit(0)': 'process.on("exit", () => { throw new Error(); }); setTimeout(process.exit, 1, 0)',
  'listener throws in exit()': 'process.on("exit", () => { throw new Error(); }); setTimeout(process.exit, 1)',
  'exit(undefined) after a code was set': 'process.exitCode = 3; process.exit(undefined)',
  'exit() after a code was set': 'process.exitCode = 3; process.exit()',
  'error after a code was set': 'process.exitCode = 3; setTimeout(() => { throw new Error(); }, 1)',
  'error that is hard to print':
    'throw Object.assign(new Error(), { [Symbol.for("nodejs.util.inspect.custom")]() { throw new Error(); } })',
};

for (const [name, program] of Object.entries(PROGRAMS)) {
  const child = spawn(process.execPath, ['--input-type=module', '-e', program]);
  child.stderr.resume();
  console.log(name, (await once(child, 'close'))[0]);
}

new Worker(PROGRAMS['listener throws'], { eval: true })
  .on('error', () => console.log('error in worker'))
  .on('exit', (code) => console.log('worker', code));
