/**
 * `fs.watch`: Node's own watchers, running on simulated handles. They have the same limitations as on Linux. For
 * example, a file is no longer watched once another file is renamed over it.
 *
 * Assumes that a watcher calls `start` on a native `FSEvent`, and receives changes through its `onchange`.
 */
import path from 'node:path/posix';
import { encodeName } from '../../bytes.ts';
import { notSimulated } from '../../errors/not-simulated.ts';
import { errnoOf } from '../../errors/system-error.ts';
import type { ChangeType } from '../../files/file-changes.ts';
import { AsyncScope } from '../../guest/async-scope.ts';
import { currentGuest } from '../../guest/current-guest.ts';
import type { Guest } from '../../guest/guest.ts';
import { binding } from '../../node-internals/private-parts.ts';
import { textOf } from '../../paths/paths.ts';
import { systemCallsOf } from './system-calls.ts';

/** A handle that Node.js has created, but not started. */
interface WatchHandle {
  /** Undefined once the watcher is closed. */
  onchange?(status: number, type: ChangeType, name: string | Buffer): void;
}

export const watchPrototype: object = binding('fs_event_wrap', 'FSEvent').FSEvent.prototype;

/** Replaces `FSEvent.start` during a run. Returns an errno, or 0 on success. */
function start(
  this: WatchHandle,
  name: string | Uint8Array,
  isPersistent: boolean,
  isRecursive: boolean,
  encoding: BufferEncoding | 'buffer' = 'utf8',
): number {
  // On Linux, Node.js implements recursion in JavaScript and never passes this flag.
  if (isRecursive) notSimulated('a recursive watch on a system other than Linux', 'watch each directory')();
  const guest = currentGuest();
  const text = textOf(name);
  const nameOf = (changed = path.basename(text)): string | Buffer => encodeName(changed, encoding);
  const scope = new AsyncScope(guest, 'FSEVENTWRAP');
  try {
    const stop = systemCallsOf(guest).watch(text, (type, changed) =>
      guest.timers.setImmediate(() => scope.call(() => this.onchange?.(0, type, nameOf(changed))), []).unref(),
    );
    simulateHandle(this, guest, isPersistent, stop);
    return 0;
  } catch (error) {
    return errnoOf((error as NodeJS.ErrnoException).code ?? '');
  }
}

/** Simulates `ref`, `unref` and `close` on a native watch handle, since no real watch is running behind it. */
function simulateHandle(handle: object, guest: Guest, keepsRunning: boolean, stop: () => void): void {
  const guestHandle = {
    keepsRunning,
    /** Clears the handle. Native code holds on to it forever, which would otherwise leak the process. */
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
