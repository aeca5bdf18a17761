/**
 * `fs.watch`: Node's own watchers, over simulated handles. They have the limits of Linux. For example, a watch on a file
 * ends when another file is renamed to its name.
 *
 * Assumes that a watcher calls `start` of a native `FSEvent`, and gets changes through its `onchange`.
 */
import path from 'node:path/posix';
import { notSimulated } from '../../errors/not-simulated.ts';
import { errnoOf } from '../../errors/system-error.ts';
import type { ChangeType } from '../../files/file-changes.ts';
import { currentGuest } from '../../guest/current-guest.ts';
import type { Guest } from '../../guest/guest.ts';
import { binding } from '../../node-internals/private-parts.ts';
import { textOf } from '../../paths/paths.ts';
import { systemCallsOf } from './system-calls.ts';

/** A handle that Node.js has created, but not started. */
interface WatchHandle {
  /** Undefined after the end of the watch. */
  onchange?(status: number, type: ChangeType, name: string | Buffer): void;
}

export const watchPrototype: object = binding('fs_event_wrap', 'FSEvent').FSEvent.prototype;

/** Takes the place of `FSEvent.start` during a run. Returns an error number, or 0. */
function start(
  this: WatchHandle,
  name: string | Uint8Array,
  isPersistent: boolean,
  isRecursive: boolean,
  encoding: BufferEncoding | 'buffer' = 'utf8',
): number {
  // On Linux, Node.js watches each directory by itself.
  if (isRecursive) notSimulated('a recursive watch, unless barksim runs on Linux', 'watch each directory')();
  const guest = currentGuest();
  const text = textOf(name);
  const encode = (changed: string): string | Buffer =>
    encoding === 'buffer' ? Buffer.from(changed) : Buffer.from(changed).toString(encoding);
  try {
    const stop = systemCallsOf(guest).watch(text, (type, changed) =>
      guest.timers.setImmediate(() => this.onchange?.(0, type, encode(changed ?? path.basename(text))), []).unref(),
    );
    simulateHandle(this, guest, isPersistent, stop);
    return 0;
  } catch (error) {
    return errnoOf((error as NodeJS.ErrnoException).code ?? '');
  }
}

/** Hides the methods of a native handle, which has nothing to do. */
function simulateHandle(handle: object, guest: Guest, keepsRunning: boolean, stop: () => void): void {
  const guestHandle = {
    keepsRunning,
    /** Native code keeps the handle forever, but must not keep the process. */
    dispose() {
      for (const key of Reflect.ownKeys(handle)) Reflect.deleteProperty(handle, key);
    },
  };
  guest.handles.add(guestHandle);
  const members = {
    initialized: true,
    hasRef: () => guestHandle.keepsRunning,
    ref: () => void (guestHandle.keepsRunning = true),
    unref: () => void (guestHandle.keepsRunning = false),
    close() {
      guest.handles.delete(guestHandle);
      guestHandle.dispose();
      stop();
    },
  };
  for (const [key, value] of Object.entries(members)) Object.defineProperty(handle, key, { value, configurable: true });
}

export const SIMULATED_WATCH = { start };
