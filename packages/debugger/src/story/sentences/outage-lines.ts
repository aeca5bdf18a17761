/** Describes faults, crashes, exits and restarts. */
import { describeSurvivors, formatMicros, textAt, type Fault, type FaultDefinition } from '@barksim/sim-core';
import { callFaultInWords, faultInWords } from '../../model/describe-event.ts';
import type { CrashedFile } from '../../model/run-activity.ts';
import type { EventSentence } from '../../model/run-event.ts';
import { describeFault, describeGroups } from '../../rendering/fault-text.ts';
import { describeEntryChange, nameOf } from '../../rendering/file-text.ts';
import { describeLostWrites } from '../../rendering/lost-writes.ts';
import { describeProgramEnd } from '../../rendering/trace-lines.ts';
import { listNames } from '../../rendering/values.ts';
import { excerpt, excerptChange } from '../facts/excerpts.ts';
import type { CrashEffect, FaultFact, LifeFact } from '../facts/facts.ts';

const MAX_CONTENTS = 3;
const KEPT_WIDTH = 30;
const MAX_NAMES = 8;
const MAX_ENTRY_CHANGES = 3;

/** The singular and plural verbs for the most common faults. */
const OUTAGES: Partial<Record<Fault['kind'], readonly [string, string]>> = {
  crash: ['loses power', 'lose power'],
  kill: ['is killed and stays down', 'are killed and stay down'],
  pause: ['pauses', 'pause'],
};

export function faultSentence({ node, fault, targets }: FaultFact, nodeNames: readonly string[]): EventSentence {
  if (fault.type === 'planned') {
    const { text, remarks = [] } = describePlanned(fault.plan, targets, nodeNames, fault.definition);
    // A fault's last parameters matter the least.
    return { text, remarks, abbreviations: remarks.toReversed().map((long) => ({ long, short: '' })), isFault: true };
  }
  if (fault.type === 'dead-connection') {
    const death = `a connection from ${node} to ${fault.target} dies without an error`;
    const advice = 'Only a heartbeat or timeout that closes it can fix this';
    return { text: `Fault (dead-connection): ${death}. ${advice}`, isFault: true };
  }
  return { text: callFaultInWords(node, fault), isFault: true };
}

export function describePlanned(
  fault: Fault,
  targets: readonly string[],
  nodeNames: readonly string[],
  definition: FaultDefinition | undefined,
): EventSentence {
  const verbs = OUTAGES[fault.kind];
  const end = 'until' in fault && fault.until !== undefined ? formatMicros(fault.until) : 'the end';
  const { scope, remarks } = describeFault(fault, nodeNames, definition?.fields);
  if (fault.kind === 'partition') {
    const names = fault.groups.map((ids) => ids.map((id) => nodeNames[+id] ?? `${id}`));
    const groups = names.map((group) => listNames(group, MAX_NAMES) || 'all others');
    const effect =
      groups.length === 2
        ? `separates ${groups[0]} from ${groups[1]}`
        : `splits the network into ${describeGroups(fault.groups, nodeNames)}`;
    return { text: `Fault: a partition ${effect} until ${end}`, remarks };
  }
  if (fault.kind === 'isolation' && targets.length > 0 && !fault.except?.length) {
    const subject = `${listNames(targets, MAX_NAMES)} ${targets.length === 1 ? 'is' : 'are each'}`;
    return { text: `Fault: ${subject} cut off from all other nodes until ${end}`, remarks };
  }
  if (verbs !== undefined) {
    const outage = `${listNames(targets, MAX_NAMES)} ${verbs[targets.length === 1 ? 0 : 1]} until ${end}`;
    if (fault.kind === 'kill' && fault.version !== undefined)
      return { text: `Fault: ${outage}, for a switch to version ${fault.version}` };
    return { text: `Fault: ${outage}${fault.kind === 'crash' ? describeSurvivors(fault) : ''}` };
  }
  if (definition !== undefined && definition.inWords === undefined)
    return { text: `Fault (${fault.kind})${scope && ` ${scope}`}: ${definition.summary}`, remarks };
  // A deploy is usually over long before its `until`.
  const until = 'until' in fault && fault.kind !== 'deploy' ? fault.until : undefined;
  return {
    text: faultInWords(fault, nodeNames, definition) + (until === undefined ? '' : `, until ${formatMicros(until)}`),
  };
}

export function lifeSentence({ node, change }: Pick<LifeFact, 'node' | 'change'>): EventSentence {
  switch (change.type) {
    case 'restart':
      return { text: `${node} restarts` };
    case 'own-exit': {
      const { code, reason, place, others } = change;
      const because = reason === undefined ? '' : ` because ${textAt(reason, place)}`;
      const remarks = others.length === 0 ? [] : [`followed by ${others.join(', ')}`];
      return { node, text: `${node} exits with code ${code}${because}`, remarks, ...(place && { mentions: [place] }) };
    }
    case 'exit':
    case 'disk-error':
      return { text: `${node} ${describeProgramEnd(change)}` };
    case 'lost-writes':
      return { text: `${node} ${describeLostWrites(change)}`, isLostWrite: change.writes.length > 0 };
    case 'lost-write':
      return { text: `${node} loses unsynced writes: ${listChanges(change)}`, isLostWrite: true };
    case 'lost-entry': {
      const entries = [...new Set(change.files.map(({ lostEntry }) => describeEntryChange(lostEntry!)))];
      const lost = entries.length > MAX_ENTRY_CHANGES ? `${entries.length} directory changes` : entries.join(' and ');
      return {
        text: `${node} loses ${lost}, because the directory was not synced: ${listChanges(change)}`,
        isLostWrite: true,
      };
    }
    case 'kept-files': {
      const named = change.files
        .slice(0, 2 * MAX_CONTENTS)
        .map(({ path, after }) => `${nameOf(path)} with ${quote(excerpt(after!, KEPT_WIDTH))}`);
      const more = change.files.length > named.length ? '; and more' : '';
      return { text: `${node} leaves these files on disk: ${named.join('; ')}${more}` };
    }
  }
}

function listChanges(effect: CrashEffect): string {
  const changes = effect.files.slice(0, MAX_CONTENTS).map(describeChange);
  const more = effect.files.slice(changes.length).map(({ path }) => nameOf(path));
  return changes.join('; ') + (more.length > 0 ? `; also ${more.join(', ')}` : '');
}

function describeChange(file: CrashedFile): string {
  const [before, after] = excerptChange(file);
  if (before === null) return `${nameOf(file.path)} reappears with ${quote(after!)}`;
  return `${nameOf(file.path)} had ${quote(before)} and ${after === null ? 'is gone' : `now has ${quote(after)}`}`;
}

function quote(content: string): string {
  return content === '' ? 'no content' : `\`${content}\``;
}
