/** Counts the lasting side effects of a machine's processes and threads. */
import type { FileCall, Guest } from '@barksim/processes';

export interface Effects {
  /** The number of new connections, socket writes and datagrams. */
  sends: number;
  /** The number of changes to each file, keyed by path. */
  readonly fileChanges: Map<string, number>;
}

const CHANGING: ReadonlySet<string> = new Set(['write', 'ftruncate', 'rename', 'link', 'unlink']);

const effectsByMachine = new WeakMap<Guest['machine'], Effects>();

export function effectsOf(machine: Guest['machine']): Effects {
  if (!effectsByMachine.has(machine)) effectsByMachine.set(machine, { sends: 0, fileChanges: new Map() });
  return effectsByMachine.get(machine)!;
}

export function noteFileCall({ machine }: Guest, { syscall, path }: FileCall): void {
  if (!CHANGING.has(syscall) || path.startsWith('/dev/')) return;
  const { fileChanges } = effectsOf(machine);
  fileChanges.set(path, (fileChanges.get(path) ?? 0) + 1);
}
