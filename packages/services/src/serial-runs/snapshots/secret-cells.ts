/**
 * Redacts credentials in the snapshots in a failure file. They can be in values, keys or table names (a stub's
 * tables are named after URL paths). Each keeps a short checksum, so that a replay can match it with its own data.
 */
import { createHash } from 'node:crypto';
import { standsFor } from '@barksim/sim-core/internal';
import { isSecretColumn, isSecretName } from '@barksim/wire';
import { fieldsOf, isRecord, listNames, mapCells } from './fields.ts';
import type { Snapshot } from './snapshot.ts';

const MASKED = '(masked)';
const CHECKSUM_LENGTH = 8;

/** A value, key or table name that contains a credential, and its masked form. */
export type SecretCell = readonly [value: string, masked: string];

/** Finds the values that contain credentials. `mask` must come from the run that produced the snapshot. */
export function findSecretCells(snapshot: Snapshot, mask: (texts: string[]) => string[]): SecretCell[] {
  const texts = listTexts(snapshot);
  const masked = mask(texts.map(({ field, text }) => (isSecret(field, text) ? '*'.repeat(text.length) : text)));
  return texts.flatMap(({ text }, at) => (masked[at] === text ? [] : [[text, masked[at]!] as const]));
}

/** Like `findSecretCells`, but for table names and object keys. */
export function findSecretNames(snapshot: Snapshot, mask: (text: string) => string): SecretCell[] {
  const names = listNames(snapshot);
  return names.map((name) => [name, mask(name)] as const).filter(([name, masked]) => masked !== name);
}

/** Restores a table or field name from `maskName` if it occurs in the `known` snapshots, or else drops its checksum. */
export function restoreName(name: string, known: readonly Snapshot[]): string {
  const masked = name.replace(/ #[\da-f]{8}$/, '');
  if (masked === name) return name;
  const fields = known.flatMap(fieldsOf).map(({ field }) => field);
  return [...known.flatMap(listNames), ...fields].find((each) => standsFor(name, each)) ?? masked;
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
  return fieldsOf(snapshot).flatMap(({ field, cell }) => (typeof cell === 'string' ? { field, text: cell } : []));
}

function checksumOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, CHECKSUM_LENGTH);
}
