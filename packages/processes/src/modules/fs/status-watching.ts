/** `fs.watchFile`, which polls a file's stats. It's reimplemented because all processes would share Node's watchers. */
import { EventEmitter } from 'node:events';
import type { BigIntStats, PathLike, Stats } from 'node:fs';
import path from 'node:path/posix';
import process from 'node:process';
import { fs } from '../../bindings/linux-modules.ts';
import type { Timeout } from '../../guest/guest-timers.ts';
import type { Guest } from '../../guest/guest.ts';
import { isPath, textOf } from '../../paths/paths.ts';

type Status = Stats | BigIntStats;
type Listener = (current: Status, previous: Status) => void;

interface WatchOptions {
  readonly persistent?: boolean;
  readonly interval?: number;
  readonly bigint?: boolean;
}

const DEFAULT_INTERVAL_MILLIS = 5_007;

class StatWatcher extends EventEmitter {
  readonly #timer: Timeout;
  #status: Status;

  constructor(guest: Guest, name: string, { persistent = true, interval, bigint = false }: WatchOptions) {
    super();
    const read = (): Status => fs.statSync(name, { bigint, throwIfNoEntry: false }) ?? statusOfNothing(bigint);
    this.#status = read();
    const check = (): void => {
      const previous = this.#status;
      const current = read();
      this.#status = current;
      if (hasChanged(previous, current)) this.emit('change', current, previous);
    };
    this.#timer = guest.timers.setTimer(check, interval ?? DEFAULT_INTERVAL_MILLIS, [], true);
    if (!persistent) this.#timer.unref();
    // As in Node.js, a missing file is reported once.
    if (Number(this.#status.nlink) === 0)
      guest.timers.setImmediate(() => this.emit('change', this.#status, this.#status), []);
  }

  ref(): this {
    this.#timer.ref();
    return this;
  }

  unref(): this {
    this.#timer.unref();
    return this;
  }

  stop(): void {
    this.#timer.close();
    process.nextTick(() => this.emit('stop'));
  }
}

/** Returns the all-zero stats that represent a missing file. */
function statusOfNothing(bigint: boolean): Status {
  const status = fs.statSync('/', { bigint }) as unknown as Record<string, unknown>;
  const zero = bigint ? 0n : 0;
  for (const [key, value] of Object.entries(status)) status[key] = value instanceof Date ? new Date(0) : zero;
  return status as unknown as Status;
}

function hasChanged(previous: Status, current: Status): boolean {
  const keys = ['ctimeMs', 'mtimeMs', 'ino', 'size', 'mode'] as const;
  return keys.some((key) => previous[key] !== current[key]);
}

export function createStatWatching(guest: Guest): Pick<typeof fs, 'watchFile' | 'unwatchFile'> {
  const watchers = new Map<string, StatWatcher>();
  const pathOf = (name: PathLike): string => path.resolve(textOf(name));
  const watchFile = (name: PathLike, ...rest: [WatchOptions, Listener] | [Listener]): StatWatcher => {
    const listener = rest.at(-1);
    const options = typeof rest[0] === 'object' ? rest[0] : {};
    if (!isPath(name) || typeof listener !== 'function') return (fs.watchFile as any)(name, ...rest) as StatWatcher;
    const file = pathOf(name);
    let watcher = watchers.get(file);
    if (watcher === undefined) watchers.set(file, (watcher = new StatWatcher(guest, file, options)));
    return watcher.on('change', listener);
  };
  const unwatchFile = (name: PathLike, listener?: Listener): void => {
    const file = pathOf(name);
    const watcher = watchers.get(file);
    if (watcher === undefined) return;
    if (listener === undefined) watcher.removeAllListeners('change');
    else watcher.removeListener('change', listener);
    if (watcher.listenerCount('change') > 0) return;
    watcher.stop();
    watchers.delete(file);
  };
  return { watchFile, unwatchFile } as unknown as Pick<typeof fs, 'watchFile' | 'unwatchFile'>;
}
