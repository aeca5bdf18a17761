/** Tells for which kind of server a user has typed a query in the debugger. */
import { looksLikeSql } from '@barksim/wire';

export function looksLikeMongoQuery(text: string): boolean {
  return /^db\s*[.[]/.test(text);
}

/** A command may be any word, so only the languages of other databases are ruled out. */
export function looksLikeRedisCommand(text: string): boolean {
  return !looksLikeSql(text) && !looksLikeMongoQuery(text);
}
