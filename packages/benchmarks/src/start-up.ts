/** Measures the processor time of short commands. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const PROGRAM = fileURLToPath(new URL('../../barksim/bundle/main.js', import.meta.url));
/** Makes a process print its processor time, in microseconds, when it exits. */
const REPORT =
  'process.on("exit",()=>{const{user,system}=process.cpuUsage();require("fs").writeSync(2,"\\n"+(user+system))})';

/** The exit status of a run that ends before its checks. */
const CUT_SHORT = 4;

export interface StartUpFigures {
  readonly helpMillis: number;
  /** Of a run that ends after 1 ms of virtual time. */
  readonly shortestRunMillis: number;
}

export function measureStartUp(turns: number): StartUpFigures {
  return {
    helpMillis: best(['--help'], turns),
    shortestRunMillis: best(['run', 'raft/steady', '--until', '1ms'], turns),
  };
}

function best(args: readonly string[], turns: number): number {
  return Math.min(...Array.from({ length: turns }, () => processorMillis(args)));
}

function processorMillis(args: readonly string[]): number {
  const { status, stderr } = spawnSync(
    process.execPath,
    ['--eval', `${REPORT};import(${JSON.stringify(PROGRAM)})`, '--', PROGRAM, ...args],
    { encoding: 'utf8' },
  );
  const micros = Number(stderr.trim().split('\n').at(-1));
  if ((status !== 0 && status !== CUT_SHORT) || !(micros > 0))
    throw new Error(`barksim ${args.join(' ')} ended with status ${status}: ${stderr}`);
  return micros / 1_000;
}
