/** `barksim learn cap`: runs every variant of a demonstration with the same seed and compares the results. */
import { compare, DEMONSTRATIONS } from '@barksim/course';
import { wrapped } from '@barksim/debugger';
import { runSeed } from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { alignedRows } from '../../output/tables.ts';
import { print, type Terminal } from '../../output/terminal.ts';

export const DEMONSTRATION_NAMES = Object.keys(DEMONSTRATIONS);

export function showDemonstration(terminal: Terminal, name: string, seed: string): ExitStatus {
  const demonstration = DEMONSTRATIONS[name]!;
  const { title, situation, choice, variants, rows, lesson } = demonstration;
  const results = compare(demonstration, (scenario) => runSeed(scenario, seed));
  const table = [
    [`${choice} …`, ...Object.keys(variants)],
    ...Object.entries(rows).map(([label, describe]) => [label, ...results.map(describe)]),
  ];
  const paragraphs = [
    `${terminal.style.strong(title)}, seed ${seed}`,
    wrapped(situation, terminal.width),
    alignedRows(table),
    wrapped(lesson, terminal.width),
  ];
  print(terminal, paragraphs.join('\n\n'));
  return EXIT.pass;
}
