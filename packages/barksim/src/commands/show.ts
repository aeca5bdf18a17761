/** `barksim show`: runs a seed of a demonstration with each position of its switch, and compares the results. */
import { compare, DEMONSTRATIONS } from '@barksim/course';
import { wrapped } from '@barksim/debugger';
import { didYouMean, runSeed } from '@barksim/sim-core';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { parseSeed } from '../input/option-values.ts';
import { alignedRows } from '../output/tables.ts';
import { print } from '../output/terminal.ts';
import { UsageError } from '../usage-error.ts';
import { argument, textOption, valueOption, type Command, type CommandContext, type TypedOptions } from './command.ts';

export const showCommand: Command = {
  positional: ['demonstration', `One of ${Object.keys(DEMONSTRATIONS).join(', ')}`],
  options: { seed: valueOption('Any text or number', { default: '1' }) },
  examples: [['$0 show cap', 'See what a partition does to a replicated value']],
  execute: show,
};

function show({ terminal }: CommandContext, options: TypedOptions): ExitStatus {
  const name = argument(options, 'demonstration');
  const seed = parseSeed(textOption(options, 'seed')!);
  const names = Object.keys(DEMONSTRATIONS);
  const demonstration = names.includes(name) ? DEMONSTRATIONS[name] : undefined;
  if (demonstration === undefined) {
    const hint = didYouMean(name, names) || `: expected one of ${names.join(', ')}`;
    throw new UsageError(`unknown demonstration ${JSON.stringify(name)}${hint}`);
  }
  const { title, situation, choice, positions, rows, lesson } = demonstration;
  const results = compare(demonstration, (scenario) => runSeed(scenario, seed));
  const table = [
    [`${choice} …`, ...Object.keys(positions)],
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
