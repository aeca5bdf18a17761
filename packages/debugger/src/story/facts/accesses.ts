/** Says whether a call or a statement reads or writes, and whether two touch the same row, key, path or file. */
import { conflicts, type TableAccess } from '@barksim/wire';
import type { RunCall } from '../../model/run-activity.ts';
import { hasFailed, isCall, isFileCall, type CallFact, type Fact } from './facts.ts';

const ERASING: ReadonlySet<string> = new Set(['truncate', 'ftruncate', 'unlink']);

export function tablesOf(fact: Fact): readonly TableAccess[] {
  return fact.kind === 'statement' && fact.step.type === 'statement' ? fact.step.accesses : [];
}

/** Whether it has got data. */
export function isRead(fact: Fact): boolean {
  if (hasFailed(fact)) return false;
  if (!isCall(fact)) return tablesOf(fact).some(({ action }) => action === 'read');
  return fact.end !== undefined && (fact.call.isRead === true || fact.call.file?.action === 'read');
}

/** Whether it may have changed data. A request may do so although its caller gets an error. */
export function isWrite(fact: Fact): boolean {
  if (!isCall(fact)) return !hasFailed(fact) && tablesOf(fact).some(({ action }) => action !== 'read');
  const { file, isRead: onlyReads, isPushed, isHandshake } = fact.call;
  if (file !== undefined) return file.action !== 'read' && file.action !== 'fsync';
  return fact.arrival !== undefined && !onlyReads && !isPushed && !isHandshake;
}

/** Whether both seem to touch the same data. One of them must write. A path contains those below it. */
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

/** Returns the file, table, path or key of a call. It follows the verb in HTTP, Redis and most other protocols. */
function keyOf({ file, isSql, kind, title, request, scriptArguments, target }: RunCall): string | undefined {
  if (file !== undefined) return file.to ?? file.path;
  if (isSql === true) return kind.slice(0, -` to ${target}`.length).split(' ')[1];
  const words = scriptArguments?.[0] ? request.body.slice(scriptArguments[0].start) : title.replace(/^\S*/, '');
  return /[^\s?]+/.exec(words)?.[0];
}

/** Returns the calls that have changed a file of a node, also under an earlier name. */
export function listChanges(facts: readonly Fact[], node: string, path: string): CallFact[] {
  const changes = listFileChanges(facts, node);
  const names = new Set([path, ...changes.flatMap(({ call: { file } }) => (file!.to === path ? file!.path : []))]);
  return changes.filter(({ call }) => names.has(call.file!.path));
}

/** Returns the call that truncates, replaces or deletes the file of a write, after the last rename of that file. */
export function findErasure(facts: readonly Fact[], write: CallFact): CallFact[] {
  let moves: CallFact[] = [];
  let name = write.call.file!.path;
  for (const fact of listFileChanges(facts, write.node).filter(({ at }) => at.order > write.at.order)) {
    const { action, path, to } = fact.call.file!;
    if (to === name || (path === name && ERASING.has(action))) return [...moves, fact];
    if (path === name && to !== undefined) [name, moves] = [to, [fact]];
  }
  return [];
}

function listFileChanges(facts: readonly Fact[], node: string): CallFact[] {
  // A write that fails may leave a part of its data.
  const hasEffect = (fact: CallFact): boolean => !hasFailed(fact) || fact.call.file!.action === 'write';
  return facts
    .filter(isCall)
    .filter((fact) => fact.node === node && isFileCall(fact) && isWrite(fact) && hasEffect(fact));
}
