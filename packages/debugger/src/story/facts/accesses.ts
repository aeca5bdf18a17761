/** Classifies calls and statements as reads or writes, and checks whether two touch the same row, key, path or file. */
import { conflicts, type TableAccess } from '@barksim/wire';
import type { RunCall } from '../../model/run-activity.ts';
import { hasFailed, isCall, isFileCall, type CallFact, type Fact } from './facts.ts';

const ERASING: ReadonlySet<string> = new Set(['truncate', 'ftruncate', 'unlink']);

export function tablesOf(fact: Fact): readonly TableAccess[] {
  return fact.kind === 'statement' && fact.step.type === 'statement' ? fact.step.accesses : [];
}

/** Whether a call or statement successfully read data. */
export function isRead(fact: Fact): boolean {
  if (hasFailed(fact)) return false;
  if (!isCall(fact)) return tablesOf(fact).some(({ action }) => action === 'read');
  return fact.end !== undefined && (fact.call.isRead === true || fact.call.file?.action === 'read');
}

/** Whether a call or statement could have changed data. A request can do so even if its caller sees an error. */
export function isWrite(fact: Fact): boolean {
  if (!isCall(fact)) return !hasFailed(fact) && tablesOf(fact).some(({ action }) => action !== 'read');
  const { file, isRead: onlyReads, isPushed, isHandshake } = fact.call;
  if (file !== undefined) return file.action !== 'read' && file.action !== 'fsync';
  return fact.arrival !== undefined && !onlyReads && !isPushed && !isHandshake;
}

/** Whether a write and another call or statement appear to touch the same data. `/a` also overlaps `/a/b`. */
export function touchSameData(one: Fact, other: Fact): boolean {
  if (!isCall(one) || !isCall(other))
    return (
      one.node === other.node && tablesOf(one).some((left) => tablesOf(other).some((right) => conflicts(left, right)))
    );
  if (one.call.target !== other.call.target) return false;
  const [left, right] = [one, other].map(({ call }) => keyOf(call));
  if (left === undefined || right === undefined) return false;
  return `${left}/`.startsWith(`${right}/`) || `${right}/`.startsWith(`${left}/`);
}

/** Returns the file, table, URL path or key that a call accesses. It's usually the second word, as in `GET /cart`. */
function keyOf({ file, isSql, kind, title, request, scriptArguments, target }: RunCall): string | undefined {
  if (file !== undefined) return file.to ?? file.path;
  if (isSql === true) return kind.slice(0, -` to ${target}`.length).split(' ')[1];
  const words = scriptArguments?.[0] ? request.body.slice(scriptArguments[0].start) : title.replace(/^\S*/, '');
  return /[^\s?]+/.exec(words)?.[0];
}

/** Returns the calls that changed a node's file, including changes made before it or its directory was renamed. */
export function listChanges(facts: readonly Fact[], node: string, path: string): CallFact[] {
  const changes = listFileChanges(facts, node);
  const moves = changes.filter(({ call: { file } }) => file!.to !== undefined && `${path}/`.startsWith(`${file!.to}/`));
  const names = new Set([path, ...moves.map(({ call: { file } }) => file!.path + path.slice(file!.to!.length))]);
  return changes.filter((change) => names.has(change.call.file!.path) || moves.includes(change));
}

/**
 * Returns the first later call that truncated, replaced or deleted the file that a call has written, or an empty list
 * if none did. If the file was renamed in between, the list starts with the last rename.
 */
export function findErasure(facts: readonly Fact[], write: CallFact): CallFact[] {
  let moves: CallFact[] = [];
  let name = write.call.file!.path;
  for (const later of listFileChanges(facts, write.node).filter(({ at }) => at.order > write.at.order)) {
    const { action, path, to } = later.call.file!;
    if (to === name || (path === name && ERASING.has(action))) return [...moves, later];
    if (path !== name || to === undefined) continue;
    name = to;
    moves = [later];
  }
  return [];
}

function listFileChanges(facts: readonly Fact[], node: string): CallFact[] {
  // A failed write can still leave partial data behind.
  const hasEffect = (fact: CallFact): boolean => !hasFailed(fact) || fact.call.file!.action === 'write';
  return facts
    .filter(isCall)
    .filter((fact) => fact.node === node && isFileCall(fact) && isWrite(fact) && hasEffect(fact));
}
