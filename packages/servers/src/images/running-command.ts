/** Runs a build or migration command, collects its output, and kills it if it stalls. */
import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { ignoringErrors } from '@barksim/processes';

export interface Command {
  /** The program and its arguments. */
  readonly args: readonly string[];
  readonly input?: string | Uint8Array | undefined;
  /** Once the command prints this string, it is killed and counts as successful. */
  readonly stopAfter?: string | undefined;
}

/** The interval between notices that a command is still running. */
export const NOTICE_SECONDS = 20;

export class RunningCommand {
  readonly child: ChildProcess;
  output = '';
  silentSeconds = 0;
  /** The reason that the command was killed, if it stalled. */
  stall: string | undefined = undefined;
  #isDone = false;

  constructor({ args: [program, ...args], input, stopAfter }: Command, options: SpawnOptions) {
    const stdin = input === undefined ? 'ignore' : 'pipe';
    this.child = spawn(program!, args, { ...options, stdio: [stdin, 'pipe', 'pipe'] });
    // A failing command may exit before it has read all its input.
    this.child.stdin?.on('error', () => {}).end(input);
    for (const stream of [this.child.stdout!, this.child.stderr!])
      stream.setEncoding('utf8').on('data', (text) => {
        this.output += text;
        this.silentSeconds = 0;
        this.#isDone = stopAfter !== undefined && this.output.includes(stopAfter);
        if (this.#isDone) this.stop();
      });
  }

  /**
   * Waits for the child's `exit` or `close` event. Returns a description of the failure, or undefined on success.
   * `findStall` is called once a second, and can return a reason to kill the command.
   */
  async wait(end: 'exit' | 'close', findStall: (seconds: number) => string | undefined): Promise<string | undefined> {
    let seconds = 0;
    const watch = setInterval(() => {
      this.silentSeconds += 1;
      seconds += 1;
      this.stall ??= findStall(seconds);
      if (this.stall !== undefined) this.stop();
    }, 1_000);
    process.prependOnceListener('exit', this.stop);
    const [status, signal] = await once(this.child, end).finally(() => {
      clearInterval(watch);
      process.off('exit', this.stop);
    });
    if (status === 0 || this.#isDone) return undefined;
    return this.stall ?? `failed with ${signal ?? `exit status ${status}`}`;
  }

  readonly stop = (): void => {
    for (const stream of this.child.stdio) stream?.destroy();
    killTree(this.child.pid!);
  };
}

/** Kills a process and its descendants. We avoid a separate process group, which wouldn't receive Ctrl-C. */
function killTree(pid: number): void {
  const children = ignoringErrors(() => fs.readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'));
  ignoringErrors(() => process.kill(pid, 'SIGKILL'));
  for (const child of children?.match(/\d+/g) ?? []) killTree(Number(child));
}
