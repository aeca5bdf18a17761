/** Adds and removes namespace entries, keeping the directory index up to date. */
import { HIDDEN_DIRECTORY, ROOT, type MasterMetadata, type NamespaceEntry } from './master-metadata.ts';
import { parentOf } from './path.ts';

type Entries = Pick<MasterMetadata, 'namespace' | 'children'>;

export function setEntry({ namespace, children }: Entries, path: string, entry: NamespaceEntry): void {
  namespace.set(path, entry);
  if (path === ROOT || path === HIDDEN_DIRECTORY) return;
  const parent = parentOf(path);
  if (!children.has(parent)) children.set(parent, new Set());
  children.get(parent)!.add(path);
}

export function removeEntry({ namespace, children }: Entries, path: string): void {
  namespace.delete(path);
  const parent = parentOf(path);
  const siblings = children.get(parent);
  siblings?.delete(path);
  if (siblings?.size === 0) children.delete(parent);
}

/** Returns an existing entry and everything below it. Directories precede their entries. */
export function listTree({ namespace, children }: Entries, top: string): [path: string, entry: NamespaceEntry][] {
  const paths = [top];
  for (const path of paths) {
    for (const child of children.get(path) ?? []) paths.push(child);
  }
  return paths.map((path) => [path, namespace.get(path)!]);
}
