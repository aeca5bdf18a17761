/**
 * Redacts credentials in the database snapshots in a failure file. Each redacted value keeps a short checksum, so that
 * a replay can still compare it with its own data.
 */
import { createHash } from 'node:crypto';
import { isSecretColumn, isSecretName } from '@barksim/wire';
import { isRecord, listFields, listRows, mapFields } from './fields.ts';
import type { Cell, Snapshot } from './snapshot.ts';

const MASKED = '(masked)';
const CHECKSUM_LENGTH = 8;

/** A value that contains a credential, and its masked form. */
export type SecretCell = readonly [value: string, masked: string];

/** Finds the values that contain credentials. `mask` must come from the run that produced the snapshot. */
export function findSecretCells(snapshot: Snapshot, mask: (texts: string[]) => string[]): SecretCell[] {
  const texts = listTexts(snapshot);
  const masked = mask(texts.map(({ field, text }) => (isSecret(field, text) ? '*'.repeat(text.length) : text)));
  return texts.flatMap(({ text }, at) => (masked[at] === text ? [] : [[text, masked[at]!] as const]));
}

export function maskCells(snapshot: Snapshot, secrets: ReadonlyMap<string, string>): Snapshot {
  return mapCells(snapshot, (cell) =>
    typeof cell === 'string' && secrets.has(cell) ? { [MASKED]: `${secrets.get(cell)} #${checksumOf(cell)}` } : cell,
  );
}

/** Restores each redacted value whose checksum matches a value in the `known` snapshots. The rest stay redacted. */
export function restoreCells(snapshot: Snapshot, known: readonly Snapshot[]): Snapshot {
  const values = new Map(known.flatMap(listTexts).map(({ text }) => [checksumOf(text), text]));
  return mapCells(snapshot, (cell) => {
    const masked = isRecord(cell) ? cell[MASKED] : undefined;
    return typeof masked === 'string' ? (values.get(masked.slice(-CHECKSUM_LENGTH)) ?? masked) : cell;
  });
}

/** Whether a column value is a secret. The column's name isn't enough, as `token_expires_at` shows. */
function isSecret(field: string, text: string): boolean {
  const name = field.slice(field.lastIndexOf('.') + 1);
  return (
    text.length > 1 &&
    (isSecretColumn(name) || (isSecretName(name) && /^[^\s:]{6,}$/.test(text) && /[a-z]/i.test(text)))
  );
}

function listTexts(snapshot: Snapshot): { field: string; text: string }[] {
  return listRows(snapshot)
    .flatMap(listFields)
    .flatMap(({ field, cell }) => (typeof cell === 'string' ? { field, text: cell } : []));
}

function mapCells(snapshot: Snapshot, replace: (cell: Cell) => Cell): Snapshot {
  const nodes = Object.entries(snapshot.nodes).map(([node, tables]) => [
    node,
    Object.fromEntries(
      Object.entries(tables).map(([table, rows]) => [table, rows.map((row) => mapFields({ table, row }, replace))]),
    ),
  ]);
  return { ...snapshot, nodes: Object.fromEntries(nodes) };
}

function checksumOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, CHECKSUM_LENGTH);
}
