/** Names the rules in `docs/reference/disk-contract.md` that allow what a story's faults did to a program's files. */
import type { Survivors } from '@barksim/sim-core';
import { isFault, isLife, type Fact, type FactsOfRun, type FaultFact, type LifeFact } from '../facts/facts.ts';

const ANY_ORDER =
  'unsynced sectors can survive out of order, and a name, a truncation or a new length without the data';
const LOST_DATA: Readonly<Record<Survivors, string | undefined>> = {
  nothing: 'a power loss can undo a write until its own file is synced',
  everything: undefined,
  prefix: 'a power loss can keep only the oldest unsynced writes, and tear one between sectors',
  metadata: "a name, a truncation or a new length can survive a power loss without the file's data",
  subset: ANY_ORDER,
  unordered: ANY_ORDER,
};
const LOST_ENTRY = 'a power loss can undo a creation, rename or deletion until its directory is synced';
const FAILED_SYNC = "a failed sync loses the file's unsynced data, and a retry doesn't save it";
const FAILED_CALL = 'any call that changes a file can fail, and a write can stop short';
const FAILED_READ = 'a read can fail if the hardware is broken';
const LAST_CALL = 'a program can stop between any two file operations';
const BROKEN_DISK = 'synced data survives everything, except for faults that damage the disk';

/** Returns the lines for a report's `disk` label, or none if `shown` has no such fault. */
export function describeDiskRules(shown: readonly Fact[], run: FactsOfRun): string[] {
  const hasFiles = (node: string): boolean => run.steps.isProcess(node);
  const faults = shown.filter(isFault).filter(({ targets }) => targets.some(hasFiles));
  const lives = shown.filter(isLife).filter(({ node }) => hasFiles(node));
  const rules = new Set([...faults.flatMap(explainFault), ...lives.flatMap((life) => explainLoss(life, run))]);
  if (rules.size > 1) rules.delete(LAST_CALL);
  if (rules.size === 0) return [];
  const hasRestart = run.facts.some((fact) => isLife(fact) && fact.change.type === 'restart' && hasFiles(fact.node));
  const advice = hasRestart ? '. To get the files, replay with --save-files DIR' : '';
  return [...rules, `See docs/reference/disk-contract.md${advice}`];
}

function explainFault({ fault }: FaultFact): string[] {
  if (fault.type === 'call-fault' && fault.medium === 'file') {
    if (fault.action === 'kill' || fault.action === 'crash') return [LAST_CALL];
    return [fault.kind.startsWith('fsync ') ? FAILED_SYNC : FAILED_CALL];
  }
  if (fault.type !== 'planned') return [];
  const { plan, definition } = fault;
  if (plan.kind === 'sync-fails') return [FAILED_SYNC];
  if (plan.kind === 'disk-errors' && plan.operation === 'read') return [FAILED_READ];
  if (plan.kind === 'disk-full' || plan.kind === 'disk-errors') return [FAILED_CALL];
  return definition?.damagesDurable === true ? [BROKEN_DISK] : [];
}

function explainLoss({ node, at, change }: LifeFact, { activity }: FactsOfRun): string[] {
  if (change.type === 'lost-entry') return [LOST_ENTRY];
  const crash = activity.crashes.findLast((each) => each.node === node && each.eventIndex === at.eventIndex);
  const ofData = [LOST_DATA[crash?.survives ?? 'nothing'] ?? []].flat();
  if (change.type === 'lost-write') return ofData;
  if (change.type !== 'lost-writes') return [];
  const names = change.writes.flatMap((write) => (write.type === 'entry' ? [] : write.name));
  // Syncing a file also saves its name, so the directory is only the cause if the file's data was synced.
  const hasLostEntry = change.writes.some(
    (write) => write.type === 'entry' && !names.some((name) => name === write.from || name === write.to),
  );
  return [...(names.length > 0 ? ofData : []), ...(hasLostEntry ? [LOST_ENTRY] : [])];
}
