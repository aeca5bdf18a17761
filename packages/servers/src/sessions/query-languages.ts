/** Detects which kind of server a debugger query is meant for. */
import { looksLikeSql } from '@barksim/wire';

export function looksLikeMongoQuery(text: string): boolean {
  return /^db\s*[.[]/.test(text);
}

/** Any word could be a Redis command, so this only rules out the other databases' languages. */
export function looksLikeRedisCommand(text: string): boolean {
  return !looksLikeSql(text) && !looksLikeMongoQuery(text);
}
