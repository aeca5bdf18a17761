/** Finds the values of fields with secret names, such as `password`. */
import { toHex } from '../bytes.ts';
import { isSecretColumn } from '../secret-names.ts';
import { isDocument, readBinary, type BsonValue } from './bson.ts';

/** An operator such as `$in`, and a position in an array such as `0` or `$[]`, belong to the field around them. */
const PART_OF_FIELD = /^(?:\$(?:eq|ne|in|nin|all|each|literal|\[\w*\])?|\d+)$/;

export function isSecretPath(path: string, isInSecret = false): boolean {
  const name = path.split('.').findLast((part) => !PART_OF_FIELD.test(part));
  // `pwd` is the field of the command `createUser`.
  return name === undefined ? isInSecret : name === 'pwd' || isSecretColumn(name);
}

export function secretsOf(value: BsonValue | undefined, isSecret = false): string[] {
  if (typeof value === 'string') return isSecret ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => secretsOf(item, isSecret));
  if (!isDocument(value)) return [];
  const binary = isSecret ? readBinary(value) : undefined;
  // A packet has the bytes, a snapshot has base64, and a program may print any of these forms.
  if (binary !== undefined) return [binary.bytes, btoa(binary.bytes), binary.uuid ?? toHex(binary.bytes)];
  return Object.entries(value).flatMap(([path, field]) => secretsOf(field, isSecretPath(path, isSecret)));
}
