/** The `process` members that deal with exiting. */
import { checkType, codedError, invalidType, outOfRange } from '../../errors/argument-errors.ts';
import { networkError } from '../../errors/system-error.ts';
import type { Guest } from '../guest.ts';
import { checkSignal, findProcesses, findSignal, sendSignal } from '../ipc/signals.ts';
import { ProcessEnded } from '../process-ended.ts';

function checkExitCode(given: unknown): number | undefined {
  if (given === undefined || given === null) return undefined;
  const code = typeof given === 'string' && given !== '' && !Number.isNaN(Number(given)) ? Number(given) : given;
  checkType('code', code, 'number');
  if (!Number.isInteger(code)) throw outOfRange('code', 'an integer', code);
  return code as number;
}

export function createExitCode(): PropertyDescriptor {
  let code: number | undefined;
  return { enumerable: true, get: () => code, set: (given) => void (code = checkExitCode(given)) };
}

export function createEnding(guest: Guest): object {
  return {
    exit(...args: [code?: unknown]): never {
      // Passing `undefined` resets the exit code.
      if (args.length > 0) guest.process.exitCode = checkExitCode(args[0]);
      if (!guest.isDead) guest.listener.onExitCall?.();
      guest.end(undefined, 'program');
      throw new ProcessEnded();
    },
    reallyExit(code?: unknown): never {
      guest.exitCode ??= Number(code ?? 0);
      throw new ProcessEnded();
    },
    abort: (): never => {
      guest.process.removeAllListeners('SIGABRT');
      sendSignal(guest, [guest.mainThread], findSignal('SIGABRT'));
      throw new ProcessEnded();
    },
    kill(pid: unknown, signal: unknown = 'SIGTERM'): true {
      if (pid === null || !Number.isInteger(Number(pid))) throw invalidType('pid', 'of type number', pid);
      if (Number.isInteger(signal) && findSignal(signal) < 0) throw networkError('EINVAL', 'kill');
      const number = checkSignal(signal);
      const targets = findProcesses(guest, Number(pid));
      if (targets.length === 0) throw networkError('ESRCH', 'kill');
      sendSignal(guest, targets, number);
      return true;
    },
    hasUncaughtExceptionCaptureCallback: () => guest.captureException !== undefined,
    setUncaughtExceptionCaptureCallback(callback: ((error: unknown) => void) | null): void {
      if (callback !== null && typeof callback !== 'function')
        throw invalidType('fn', 'of type function or null', callback);
      if (callback !== null && guest.captureException !== undefined) {
        const message =
          '`process.setupUncaughtExceptionCapture()` was called while a capture callback was already active';
        throw codedError('ERR_UNCAUGHT_EXCEPTION_CAPTURE_ALREADY_SET', message);
      }
      guest.captureException = callback ?? undefined;
    },
    finalization: createFinalization(guest),
  };
}

/** Creates `process.finalization`. Objects are never treated as garbage collected, so every callback runs. */
function createFinalization(guest: Guest): object {
  const removals = new WeakMap<object, (() => void)[]>();
  const registerFor = (event: string) => (target: object, callback: (target: object, event: string) => void) => {
    if (Object(target) !== target) throw invalidType('obj', 'of type object', target);
    const listener = (): void => callback(target, event);
    guest.process.once(event, listener);
    removals.getOrInsert(target, []).push(() => guest.process.off(event, listener));
  };
  return {
    register: registerFor('exit'),
    registerBeforeExit: registerFor('beforeExit'),
    unregister: (target: object) => removals.get(target)?.forEach((remove) => remove()),
  };
}
