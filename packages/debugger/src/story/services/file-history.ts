/** Finds the calls that explain the wrong content of a file, if no crash does. */
import { isCall, isFileCall, type CallFact, type Fact } from './facts.ts';

const MAX_CHANGES = 3;
const ERASING: ReadonlySet<string> = new Set(['truncate', 'ftruncate', 'unlink']);

/** Returns the last read of a file for one of these requests, after the last changes of that file. */
export function findSourcesOfReply(calls: readonly CallFact[], requests: readonly Fact[]): CallFact[] {
  const ids = requests.filter(isCall).map(({ call }) => call.id);
  const read = calls.findLast(({ call }) => call.file?.action === 'read' && ids.includes(call.parent ?? ''));
  if (read === undefined) return [];
  const changes = listChanges(calls, read).filter(({ at }) => at.order < read.at.order);
  return changes.length === 0 ? [] : [...changes.slice(-MAX_CHANGES), read];
}

/** Returns the last write of the subject and the call that erases it, or nothing if it stays in its file. */
export function findErasure(calls: readonly CallFact[], hasSubject: (fact: Fact) => boolean): CallFact[] {
  const write = calls.findLast((fact) => fact.call.file?.action === 'write' && hasSubject(fact));
  if (write === undefined) return [];
  const moves: CallFact[] = [];
  let name = write.call.file!.path;
  for (const fact of calls.slice(calls.indexOf(write) + 1).filter((each) => isChangeOn(write.node, each))) {
    const { action, path, to } = fact.call.file!;
    if (to === name || (path === name && ERASING.has(action))) return [write, ...moves.slice(-1), fact];
    if (path !== name || to === undefined) continue;
    name = to;
    moves.push(fact);
  }
  return [];
}

/** Returns the calls that change the file of a call, also under an earlier name. */
function listChanges(calls: readonly CallFact[], { node, call }: CallFact): CallFact[] {
  const { path } = call.file!;
  const changes = calls.filter((fact) => isChangeOn(node, fact));
  const names = new Set([path, ...changes.flatMap(({ call: { file } }) => (file!.to === path ? file!.path : []))]);
  return changes.filter((fact) => names.has(fact.call.file!.path));
}

function isChangeOn(node: string, fact: CallFact): boolean {
  const { file, end } = fact.call;
  return isFileCall(fact) && fact.node === node && end?.isFailed !== true && !['read', 'fsync'].includes(file!.action);
}
