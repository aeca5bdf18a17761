/**
 * Tracks the project that this thread is working in, and the caches that depend on its files. A thread reads most files
 * only once, so it has to clear those caches before it runs another command.
 *
 * The CLI loads this module without the rest of the package, so it must not import the package's other modules.
 */

let directory = process.cwd();
const listeners: (() => void)[] = [];

/** Returns barksim's working directory. During a run, `process.cwd()` returns the simulated process's instead. */
export function projectDirectory(): string {
  return directory;
}

/** Registers a callback that clears state derived from the project's files or environment variables. */
export function onProjectChange(forget: () => void): void {
  listeners.push(forget);
}

/** Returns a map that is emptied whenever the project changes. Call it at the top level of a module. */
export function projectMap<Key, Value>(): Map<Key, Value> {
  const map = new Map<Key, Value>();
  onProjectChange(() => map.clear());
  return map;
}

/** Call this between runs, after the working directory, its files or the environment variables have changed. */
export function announceProjectChange(): void {
  directory = process.cwd();
  for (const forget of listeners) forget();
}
