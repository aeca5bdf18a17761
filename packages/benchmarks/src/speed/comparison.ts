/**
 * Compares a campaign's cost in two checkouts. Each sample (a `Turn`) runs both back to back, so that background load
 * affects them equally. The result is the median ratio over all samples.
 */
import { markdown } from '../script.ts';
import { median } from '../stopwatch.ts';
import type { Cost } from './campaigns.ts';

/** The highest acceptable CPU time per event, as a multiple of the baseline's. */
const LIMIT = 1.1;
/** The comparison stops once passing samples outnumber failing ones by this margin, or vice versa. */
const DECISIVE_LEAD = 5;
const MAX_TURNS = 21;

export interface Turn {
  readonly ours: Cost;
  readonly theirs: Cost;
}

export interface Comparison {
  readonly scenario: string;
  readonly commit: string;
  readonly turns: readonly Turn[];
}

/** Returns this checkout's CPU time per event divided by the baseline's. */
export function ratioOf({ ours, theirs }: Turn): number {
  return ours.processorSeconds / ours.events / (theirs.processorSeconds / theirs.events);
}

/** Times both checkouts until the result is clear. The number of samples is odd, so one of them is the median. */
export async function takeTurns(
  runOurs: () => Promise<Cost>,
  runTheirs: () => Promise<Cost>,
  onTurn: (turn: Turn, at: number) => void,
): Promise<Turn[]> {
  const turns: Turn[] = [];
  let lead = 0;
  while (Math.abs(lead) < DECISIVE_LEAD && turns.length < MAX_TURNS) {
    // Alternate the order so that neither side benefits if the machine is slowing down.
    const turn =
      turns.length % 2 === 0
        ? { theirs: await runTheirs(), ours: await runOurs() }
        : { ours: await runOurs(), theirs: await runTheirs() };
    onTurn(turn, turns.length);
    turns.push(turn);
    lead += ratioOf(turn) > LIMIT ? 1 : -1;
  }
  return turns;
}

export function isTooSlow({ turns }: Comparison): boolean {
  return median(turns.map(ratioOf)) > LIMIT;
}

/** Formats the comparisons as a Markdown table, followed by explanatory notes. */
export function describeComparisons(comparisons: readonly Comparison[]): string {
  const head = ['scenario', 'commit', 'commit (s)', 'checkout (s)', 'ratio', 'range', 'turns', 'verdict'];
  const rows = comparisons.map((comparison) => {
    const { scenario, commit, turns } = comparison;
    const ratios = turns.map(ratioOf);
    const seconds = (side: keyof Turn): string => median(turns.map((turn) => turn[side].processorSeconds)).toFixed(2);
    const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
    const verdict = isTooSlow(comparison) ? 'TOO SLOW' : 'ok';
    const ratio = median(ratios).toFixed(2);
    return [scenario, commit, seconds('theirs'), seconds('ours'), ratio, range, String(turns.length), verdict];
  });
  return [
    ...markdown(head, rows),
    '',
    `The ratio is the checkout's CPU time per event divided by the commit's. The limit is ${LIMIT.toFixed(2)}.`,
    ...comparisons.flatMap(notesOn),
  ].join('\n');
}

function notesOn({ scenario, commit, turns }: Comparison): string[] {
  const notes: string[] = [];
  const [ours, theirs] = [turns[0]!.ours, turns[0]!.theirs].map(({ events }) => events.toLocaleString('en'));
  if (ours !== theirs) {
    const whole = median(turns.map((turn) => turn.ours.processorSeconds / turn.theirs.processorSeconds));
    notes.push(
      `- ${scenario} does different work: ${ours} events, versus ${theirs} at ${commit}. ` +
        `The whole command takes ${whole.toFixed(2)} times as long.`,
    );
  }
  if (ours === theirs && median(turns.map(ratioOf)) < 1 / LIMIT)
    notes.push(`- ${scenario} is faster than at ${commit}. Move its baseline forward to lock in the speedup.`);
  return notes;
}
