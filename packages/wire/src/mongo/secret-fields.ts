/** Finds the values of sensitive fields, such as `password`. */
import { toHex } from '../bytes.ts';
import { isSecretColumn } from '../secret-names.ts';
import { isDocument, readBinary, type BsonValue } from './bson.ts';

/** Matches operators (`$in`) and array positions (`0`, `$[]`), which count as part of the enclosing field. */
const PART_OF_FIELD = /^(?:\$(?:eq|ne|in|nin|all|each|literal|\[\w*\])?|\d+)$/;

export function isSecretPath(path: string, isInSecret = false): boolean {
  const name = path.split('.').findLast((part) => !PART_OF_FIELD.test(part));
  // `createUser` passes the password as `pwd`.
  return name === undefined ? isInSecret : name === 'pwd' || isSecretColumn(name);
}

export function secretsOf(value: BsonValue | undefined, isSecret = false): string[] {
  if (typeof value === 'string') return isSecret ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => secretsOf(item, isSecret));
  if (!isDocument(value)) return [];
  const binary = isSecret ? readBinary(value) : undefined;
  // Packets contain the raw bytes, snapshots contain base64, and a program may print any of these forms.
  if (binary !== undefined) return [binary.bytes, btoa(binary.bytes), binary.uuid ?? toHex(binary.bytes)];
  return Object.entries(value).flatMap(([path, field]) => secretsOf(field, isSecretPath(path, isSecret)));
}
