/** Says what runs have tested, and what they have not. */
import { describeOutcomes, printable, totalActivity, wrapped, type Gap } from '@barksim/fuzzer';
import type { NodeActivity, Tested } from '@barksim/sim-core';
import { grouped } from './numbers.ts';
import { alignedRows } from './tables.ts';
import type { Terminal } from './terminal.ts';

/** A larger group gets one row. */
const MAX_LISTED_NODES = 5;

/** Returns two tables: boots and requests by node, and how often each check ran. */
export function describeTested({ style }: Pick<Terminal, 'style'>, { nodes, checks }: Tested): string {
  const nodeRows = Object.entries(nodes).flatMap(([group, members]) => {
    const named = Object.entries(members).sort(byName);
    if (named.length <= MAX_LISTED_NODES) return named.flatMap(([name, activity]) => rowsOf(name, activity));
    return rowsOf(`${named.length} × ${group}`, totalActivity(Object.values(members)));
  });
  const checkRows = Object.entries(checks)
    .sort(byName)
    .map(([name, count]) => [printable(name), grouped(count)]);
  return [
    style.strong('Tested'),
    alignedRows([['node', 'boots', 'requests'], ...nodeRows], [1]),
    '',
    checkRows.length === 0 ? '  no checks' : alignedRows([['check', 'runs'], ...checkRows], [1]),
  ].join('\n');
}

function byName([left]: readonly [string, unknown], [right]: readonly [string, unknown]): number {
  return left.localeCompare(right, 'en', { numeric: true });
}

function rowsOf(name: string, { boots, operations, requests }: NodeActivity): string[][] {
  const [first = '', ...others] = [
    ...Object.entries(requests)
      .sort(byName)
      .map(([target, outcomes]) => `to ${printable(target)} (${describeOutcomes(outcomes)})`),
    ...(Object.keys(operations).length === 0 ? [] : [`operations (${describeOutcomes(operations)})`]),
  ];
  return [[name, grouped(boots), first], ...others.map((line) => ['', '', line])];
}

/** Returns a paragraph for each gap, with the output of its nodes and the way to accept it. */
export function describeGaps({ style, width }: Pick<Terminal, 'style' | 'width'>, gaps: readonly Gap[]): string {
  const paragraphs = gaps.map(({ rule, subject, text, output = {} }) => {
    const name = subject === undefined ? rule : `${rule}:${subject}`;
    return [
      `${style.bad('Not tested')} ${rule}`,
      wrapped(printable(text), width, '  ', '  '),
      ...Object.entries(output).flatMap(([node, lines]) => [
        `  Last output of ${node}:`,
        ...lines.map((line) => wrapped(printable(line), width, '    ', '      ')),
      ]),
      style.faint(`  If this is intended, disable the rule ${printable(JSON.stringify(name))}.`),
    ].join('\n');
  });
  return paragraphs.join('\n\n');
}
