/**
 * Compares the cost of a campaign in two checkouts. A turn runs it in both, so that a busy phase of the machine affects
 * both. The result is the median of the ratios of the turns.
 */
import { markdown } from '../script.ts';
import { median } from '../stopwatch.ts';
import type { Cost } from './campaigns.ts';

/** The highest ratio that passes. */
const LIMIT = 1.1;
/** Turns end when one side of the limit has this many more turns than the other. */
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

/** Returns our processor time per event, relative to theirs. With equal events, this is the ratio of the times. */
export function ratioOf({ ours, theirs }: Turn): number {
  return ours.processorSeconds / ours.events / (theirs.processorSeconds / theirs.events);
}

/** Takes more turns if they disagree, as they do on a noisy machine or near the limit. Their number is always odd. */
export function takeTurns(
  runOurs: () => Cost,
  runTheirs: () => Cost,
  onTurn: (turn: Turn, at: number) => void,
): Turn[] {
  const turns: Turn[] = [];
  let lead = 0;
  while (Math.abs(lead) < DECISIVE_LEAD && turns.length < MAX_TURNS) {
    // The order alternates, so that a machine that gets slower favors neither.
    const turn =
      turns.length % 2 === 0 ? { theirs: runTheirs(), ours: runOurs() } : { ours: runOurs(), theirs: runTheirs() };
    onTurn(turn, turns.length);
    turns.push(turn);
    lead += ratioOf(turn) > LIMIT ? 1 : -1;
  }
  return turns;
}

export function isTooSlow({ turns }: Comparison): boolean {
  return median(turns.map(ratioOf)) > LIMIT;
}

/** Returns a table and its notes, in Markdown. */
export function describeComparisons(comparisons: readonly Comparison[]): string {
  const head = ['scenario', 'commit', 'commit, s', 'checkout, s', 'ratio', 'range', 'turns', 'verdict'];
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
    `The ratio is the checkout's processor time per event, relative to the commit's. Over ${LIMIT.toFixed(2)} fails.`,
    ...comparisons.flatMap(notesOn),
  ].join('\n');
}

function notesOn({ scenario, commit, turns }: Comparison): string[] {
  const notes: string[] = [];
  const [ours, theirs] = [turns[0]!.ours, turns[0]!.theirs].map(({ events }) => events.toLocaleString('en'));
  if (ours !== theirs) {
    const whole = median(turns.map((turn) => turn.ours.processorSeconds / turn.theirs.processorSeconds));
    notes.push(
      `- ${scenario} does different work: ${ours} events, and ${theirs} at ${commit}. ` +
        `The whole command takes ${whole.toFixed(2)} times as long.`,
    );
  }
  if (ours === theirs && median(turns.map(ratioOf)) < 1 / LIMIT)
    notes.push(`- ${scenario} is faster than at ${commit}. A later baseline would keep the gain.`);
  return notes;
}
