/** Reproduces the simulator's bit flip on a real disk. */
import fs from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Journal, type Place } from '../src/disk/journal.ts';
import type { StoredChange } from '../src/disk/value-store.ts';
import { NAMES, type Contents } from './disk-steps.ts';

/** Corrupts each record, cell and file that differs between `intact` and `rotten`. The disk must be closed. */
export function copyRot(directory: string, intact: Contents, rotten: Contents): void {
  const journal = path.join(directory, 'journal');
  for (const [log, { first, records }] of intact.logs.entries()) {
    for (const [position, record] of records.entries()) {
      if (!isDeepStrictEqual(record, rotten.logs[log]!.records[position]))
        flipBitOfValue(journal, ['record', NAMES[log], first + position]);
    }
  }
  for (const [position, cell] of intact.cells.entries())
    if (!isDeepStrictEqual(cell, rotten.cells[position])) flipBitOfValue(journal, ['cell', cell[0]]);
  const files = fs.readdirSync(path.join(directory, 'files')).sort();
  for (const [position, [, , text]] of rotten.files.entries())
    if (text !== intact.files[position]![2])
      fs.writeFileSync(path.join(directory, 'files', files[position]!), text, 'latin1');
}

/** Corrupts the last journal entry whose head begins with `start`. */
function flipBitOfValue(directory: string, start: readonly unknown[]): void {
  const journal = new Journal<StoredChange>(directory, Infinity);
  let last!: Place;
  journal.recover((head, place) => {
    if (start.every((field, position) => head[position] === field)) last = place;
  });
  journal.close();
  const position = last.position + last.bytes - 1;
  const segment = fs
    .readdirSync(directory)
    .sort()
    .findLast((name) => Number(name) <= position)!;
  const bytes = fs.readFileSync(path.join(directory, segment));
  bytes[position - Number(segment)]! ^= 1;
  fs.writeFileSync(path.join(directory, segment), bytes);
}
