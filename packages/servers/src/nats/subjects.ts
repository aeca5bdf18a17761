/** Subjects are words with dots between them. */

/** Whether a subscription gets messages of a subject. `*` stands for one word, and `>` for one or more at the end. */
export function matchesSubject(pattern: string, subject: string): boolean {
  const [parts, words] = [pattern.split('.'), subject.split('.')];
  for (const [at, part] of parts.entries()) {
    if (at >= words.length) return false;
    if (part === '>') return true;
    if (part !== '*' && part !== words[at]) return false;
  }
  return parts.length === words.length;
}

export function isValidSubject(pattern: string): boolean {
  const parts = pattern.split('.');
  return parts.every((part, at) => part !== '' && (part !== '>' || at === parts.length - 1));
}
