/** Adds up several campaigns by commit, and says when each finding was first and last seen. */
import { printable } from '@barksim/debugger';
import type { MergedCampaign } from '@barksim/fuzzer';
import { counted } from '@barksim/sim-core';
import { describeCommit } from './commit-text.ts';
import { span } from './numbers.ts';
import { alignedRows } from './tables.ts';
import type { Terminal } from './terminal.ts';

/** The campaign that saw a finding. */
type Sighting = Pick<MergedCampaign, 'startedAt' | 'commit'>;

export interface CampaignHistory {
  /** Oldest first. Uncommitted code has one entry for each version. */
  readonly commits: readonly (Sighting & { readonly seedsRun: number; readonly simulatedMicros: number })[];
  readonly findings: readonly { readonly title: string; readonly firstSeen: Sighting; readonly lastSeen: Sighting }[];
}

/** Expects the oldest campaign first. */
export function historyOf(campaigns: readonly MergedCampaign[]): CampaignHistory {
  const sightingOf = ({ startedAt, commit }: MergedCampaign): Sighting => ({ startedAt, commit });
  const commits = Array.from(Map.groupBy(campaigns, ({ version }) => version).values(), (group) => ({
    ...sightingOf(group[0]!),
    seedsRun: group.reduce((sum, { result }) => sum + result.seedsRun, 0),
    simulatedMicros: group.reduce((sum, { result }) => sum + result.simulatedMicros, 0),
  }));
  const sightings = campaigns.flatMap((campaign) => campaign.result.failures.map(({ title }) => ({ title, campaign })));
  const findings = Array.from(
    Map.groupBy(sightings, ({ title }) => title),
    ([title, group]) => ({
      title,
      firstSeen: sightingOf(group[0]!.campaign),
      lastSeen: sightingOf(group.at(-1)!.campaign),
    }),
  );
  return { commits, findings };
}

export function describeHistory({ style }: Terminal, { commits, findings }: CampaignHistory): string {
  const rows = commits.map((each) => [
    describeSighting(each),
    counted(each.seedsRun, 'seed'),
    `${span(each.simulatedMicros)} of virtual time`,
  ]);
  const seen = findings.flatMap(({ title, firstSeen, lastSeen }) => [
    `  ${printable(title)}`,
    `    first seen ${describeSighting(firstSeen)}`,
    `    last seen  ${describeSighting(lastSeen)}`,
  ]);
  return [style.strong('History'), alignedRows(rows, [1, 2]), ...seen].join('\n');
}

function describeSighting({ startedAt, commit }: Sighting): string {
  const minute = `${startedAt.slice(0, 'YYYY-MM-DDTHH:MM'.length).replace('T', ' ')} UTC`;
  return commit === null ? minute : `${minute}, ${describeCommit(commit)}`;
}
