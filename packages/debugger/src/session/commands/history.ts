/** The `history` command, which shows client operations up to the current event. */
import { formatMicros } from '@barksim/sim-core';
import { inColumns } from '../../rendering/columns.ts';
import { inOneLine } from '../../rendering/values.ts';
import { parseCount, type Command } from '../command.ts';

export const history: Command = {
  usage: 'history [n]',
  shortForms: ['h'],
  summary: 'show the last n client operations (default 20)',
  details: [
    'open: the client is waiting for a reply. unknown: the client gave up, but the operation may still take effect.',
    'Completed operations may be missing, because some checks discard the ones that they have verified.',
  ],
  examples: ['history', 'h 100'],
  run({ cursor, style }, words) {
    const maxRows = parseCount(words[0], 20, 1, 'number of operations');
    const { operations, invokedCount, endedCount } = cursor.world.history;
    const counts = `${invokedCount} operations so far, ${invokedCount - endedCount} open`;
    const shown = cursor.world.results.secrets.mask(operations.slice(-maxRows));
    const rows = shown.map(({ id, client, operation, outcome, result, invokedAtMicros, returnedAtMicros }) => [
      `${id}`,
      style.palette.node(cursor.vocabulary.nodes[client]!),
      inOneLine(operation, 60),
      outcome,
      outcome === 'open' ? '' : inOneLine(result, 40),
      style.palette.time(
        `${formatMicros(invokedAtMicros)} .. ${outcome === 'open' ? '' : formatMicros(returnedAtMicros)}`,
      ),
    ]);
    return [counts, ...inColumns(rows)];
  },
};
