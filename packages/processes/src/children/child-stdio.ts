/** Connects a child process's standard streams according to the `stdio` option. */
import fs from 'node:fs';
import type { Readable, Writable } from 'node:stream';
import { systemCallsOf } from '../bindings/fs/system-calls.ts';
import { codedError, invalidValue } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import type { Guest } from '../guest/guest.ts';
import { Pipe, readPipe, writePipe } from '../guest/ipc/pipe.ts';
import { stdioOf, type Output, type Stdio } from '../guest/process/standard-streams.ts';

/** One entry in the `stdio` option. A number is one of the parent's file descriptors. */
type Choice = 'pipe' | 'ignore' | 'ipc' | number;

export interface ChildStdio {
  readonly ofChild: Stdio;
  /** The parent's end of each pipe, indexed by the child's file descriptor. */
  readonly ofParent: (Readable | Writable | null)[];
  readonly hasChannel: boolean;
  /** Passes the child any open files that its output is redirected to. */
  passFiles(child: Guest): void;
}

/** Expands a shorthand such as `'pipe'` into one entry per standard stream. */
function listStdio(stdio: unknown): unknown[] {
  if (Array.isArray(stdio)) return stdio;
  if (!['pipe', 'overlapped', 'ignore', 'inherit'].includes(stdio as string)) throw invalidValue('stdio', stdio);
  return [stdio, stdio, stdio];
}

function choose(given: any, fd: number): Choice {
  let named = given ?? (fd < 3 ? 'pipe' : 'ignore');
  if (given === 'inherit') named = fd;
  if (given === 'overlapped') named = 'pipe';
  const choice = typeof named.fd === 'number' ? named.fd : named;
  if (choice === 'ignore' || choice === 'ipc') return choice;
  if (typeof choice.pipe === 'function')
    notSimulated('a stream without a file descriptor in `stdio`', "use 'pipe', and pipe the streams yourself")();
  if (choice !== 'pipe' && typeof choice !== 'number') throw invalidValue('stdio', given);
  if (fd > 2) notSimulated(`file descriptor ${fd} in \`stdio\``, "use 'ipc' or the standard streams")();
  return choice;
}

export function connectStdio(parent: Guest, stdio: unknown): ChildStdio {
  const given = listStdio(stdio);
  const choices = Array.from({ length: Math.max(3, given.length) }, (_, fd) => choose(given[fd], fd));
  if (choices.indexOf('ipc') !== choices.lastIndexOf('ipc'))
    throw codedError('ERR_IPC_ONE_PIPE', 'Child process can have only one IPC pipe');
  const files = systemCallsOf(parent);
  const ofParent: ChildStdio['ofParent'] = choices.map(() => null);
  const inherited = stdioOf(parent.mainThread);

  function connectInput(choice: Choice): Pipe | undefined {
    if (choice === 0) return inherited[0];
    const pipe = new Pipe();
    if (typeof choice === 'number') pipe.put(fs.readFileSync(choice));
    if (choice === 'pipe') ofParent[0] = writePipe(parent, pipe);
    else pipe.end();
    return pipe;
  }

  function connectOutput(choice: Choice, fd: 1 | 2): Output | undefined {
    if (typeof choice === 'number')
      return files.isOpen(choice) ? { put: (bytes) => fs.writeFileSync(fd, bytes) } : inherited[choice];
    if (choice !== 'pipe') return { put() {} };
    const pipe = new Pipe();
    const stream = readPipe(parent, pipe);
    // Node.js starts reading right away, even if the program doesn't.
    stream.read(0);
    ofParent[fd] = stream;
    return pipe;
  }

  return {
    ofChild: [connectInput(choices[0]!), connectOutput(choices[1]!, 1), connectOutput(choices[2]!, 2)],
    ofParent,
    hasChannel: choices.includes('ipc'),
    passFiles(child) {
      for (const [fd, choice] of choices.entries())
        if (fd > 0 && typeof choice === 'number') systemCallsOf(child).inherit(fd, files, choice);
    },
  };
}
