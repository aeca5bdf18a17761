/** Signals between processes on the same machine. */
import { codedError } from '../../errors/argument-errors.ts';
import { notSimulated } from '../../errors/not-simulated.ts';
import { OS_CONSTANTS } from '../../node-internals/linux-constants.ts';
import type { Guest } from '../guest.ts';
import { ProcessEnded } from '../process-ended.ts';

/** Signal names, indexed by number. Of two names for one signal, the first is the usual one. */
const SIGNALS = ['SIG0'];
for (const [name, number] of Object.entries(OS_CONSTANTS.signals)) SIGNALS[number] ??= name;

/** Signals that are ignored by default, instead of terminating the process. */
const IGNORED = /^SIG(?:0|CHLD|CONT|PIPE|URG|WINCH|XFSZ)$/;
const REFUSED = /^SIG(?:STOP|TSTP|TTIN|TTOU|USR1)$/;

/** Returns the number of a signal, or -1 if there is no such signal. */
export function findSignal(signal: unknown): number {
  if (typeof signal === 'number') return signal in SIGNALS ? signal : -1;
  return typeof signal === 'string' ? (OS_CONSTANTS.signals[signal] ?? -1) : -1;
}

/** Like `findSignal`, but throws ERR_UNKNOWN_SIGNAL. */
export function checkSignal(signal: unknown): number {
  const number = findSignal(signal);
  if (number < 0) throw codedError('ERR_UNKNOWN_SIGNAL', `Unknown signal: ${String(signal)}`, TypeError);
  return number;
}

/** Returns the processes that `kill` would signal for this pid. Zero and negative values refer to process groups. */
export function findProcesses(sender: Guest, pid: number): Guest[] {
  const processes = sender.machine.guests.filter((guest) => guest.mainThread === guest && !guest.isDead);
  if (pid > 0) return processes.filter((each) => each.pid === pid);
  return processes.filter((each) => groupOf(each) === (pid === 0 ? groupOf(sender) : -pid));
}

function groupOf({ pid, options: { child } }: Guest): number {
  return child === undefined || child.isDetached === true ? pid : groupOf(child.parent);
}

/** Sends a signal to each target. Throws `ProcessEnded` if it kills the sender's own process. */
export function sendSignal(sender: Guest, targets: readonly Guest[], number: number): void {
  if (sender.isDead) throw new ProcessEnded();
  const name = SIGNALS[number]!;
  for (const target of targets) {
    if (target.isDead) continue;
    if (target.process.listenerCount(name) > 0) {
      sender.machine.tasks.wake(target, () => target.enter(() => target.process.emit(name, name, number)));
    } else if (REFUSED.test(name)) {
      notSimulated(`the signal ${name} without a listener`, 'use the `pause` fault to stop a node')();
    } else if (!IGNORED.test(name)) {
      target.signal = name;
      target.exitCode = 128 + number;
    }
  }
  sender.exitCode ??= sender.mainThread.exitCode;
  if (sender.isDead) throw new ProcessEnded();
}
