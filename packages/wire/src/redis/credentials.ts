/** Finds passwords in Redis commands. */
import type { Span } from '../secret-names.ts';

/** Captures the last argument of AUTH, whether it is sent on its own or as part of HELLO. */
const PASSWORDS = [
  /\*2\r\n\$4\r\nAUTH\r\n\$\d+\r\n([^\r]+)/dgi,
  /(?:\*3|HELLO\r\n\$1\r\n\d)\r\n\$4\r\nAUTH\r\n\$\d+\r\n[^\r]*\r\n\$\d+\r\n([^\r]+)/dgi,
];

export function findPasswords(text: string): Span[] {
  if (!text.includes('\n$4\r')) return [];
  return PASSWORDS.flatMap((pattern) => [...text.matchAll(pattern)].map(({ indices }) => indices![1]!));
}
