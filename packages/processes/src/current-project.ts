/**
 * The project that this thread works in, and what it remembers about that project's files. A thread reads most files only
 * once, so it has to forget them before it runs another command.
 *
 * The command line loads this module by itself, so it imports nothing else from this package.
 */

let directory = process.cwd();
const listeners: (() => void)[] = [];

/** Returns barksim's working directory. During a run, `process.cwd()` returns that of a simulated process instead. */
export function projectDirectory(): string {
  return directory;
}

/** Registers a function that drops whatever depends on the project's files or environment variables. */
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
