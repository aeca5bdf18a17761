/** Conditional requests: entity tags and dates (RFC 9110 §13), locks and the `If` header (RFC 4918 §10.4). */
import type { ChangeCondition } from 'barkfs/nodes';
import type { Entry, FileStart } from '../files/file-system.ts';
import { HttpError } from '../http-error.ts';
import { isWithin, pathOfUrl } from '../files/paths.ts';
import { modifiedSecondsOf } from './attributes.ts';
import { headerOf, type Exchange } from './exchange.ts';
import type { Lock } from './locks.ts';

/** The maximum number of condition lists in an `If` header. Each list can require a query to the masters. */
const MAX_IF_LISTS = 64;

/** Returns a file's ETag, which is its ID. Gateways never modify a file in place, so new content has a new ID. */
export function etagOf(entry: Entry | FileStart | undefined): string | undefined {
  return entry !== undefined && 'fileId' in entry ? `"${entry.fileId}"` : undefined;
}

/** Whether a header such as `If-Match` matches the entry's ETag. Undefined if the header is absent. */
export function namesEntry(header: string | undefined, entry: Entry | undefined): boolean | undefined {
  return header?.split(/\s*,\s*/).some((tag) => (tag === '*' ? entry !== undefined : tag === etagOf(entry)));
}

/** Whether a file was modified after the date in a header. Undefined if the date is invalid or there is no file. */
export function changedSince(header: string | undefined, entry: Entry | undefined): boolean | undefined {
  // All HTTP date formats start with the day of the week. The obsolete asctime format has no time zone, so add GMT.
  const sinceMillis = /^[a-z]{3}/i.test(header ?? '') ? Date.parse(header!.replace(/( GMT)?$/, ' GMT')) : NaN;
  if (Number.isNaN(sinceMillis) || entry?.kind !== 'file') return undefined;
  return modifiedSecondsOf(entry) * 1_000 > sinceMillis;
}

/** Whether the entry satisfies the request's `If-Match` header, falling back to `If-Unmodified-Since`. */
export function isExpected(exchange: Exchange, entry: Entry | undefined): boolean {
  return (
    namesEntry(headerOf(exchange, 'if-match'), entry) ??
    changedSince(headerOf(exchange, 'if-unmodified-since'), entry) !== true
  );
}

export function holdsLock(exchange: Exchange, { client, token }: Lock, header = 'if'): boolean {
  return client === exchange.grant.name && headerOf(exchange, header)?.includes(`<${token}>`) === true;
}

/**
 * Throws unless the request's preconditions hold and the client holds any locks on the `changed` paths. Pass the result
 * along with the change, so that the master rechecks the `If-Match` ETag. That prevents races with other gateways.
 */
export async function checkConditions(exchange: Exchange, ...changed: readonly string[]): Promise<ChangeCondition> {
  const { files, path, locks } = exchange;
  const wanted = headerOf(exchange, 'if-match');
  const unwanted = headerOf(exchange, 'if-none-match');
  const lists = headerOf(exchange, 'if');
  const needsEntry = (wanted ?? unwanted ?? headerOf(exchange, 'if-unmodified-since')) !== undefined;
  const entry = needsEntry ? await files.find(path) : undefined;
  const tagsFit = isExpected(exchange, entry) && namesEntry(unwanted, entry) !== true;
  if (!tagsFit || (lists !== undefined && !(await anyListHolds(exchange, lists))))
    throw new HttpError(412, `${path}: precondition failed`);
  for (const each of changed) locks.check(each, (lock) => holdsLock(exchange, lock));
  const hasTag = wanted !== undefined && wanted !== '*';
  return hasTag && entry?.kind === 'file' ? { onlyIf: { path, fileId: entry.fileId } } : {};
}

/** Evaluates an `If` header, which looks like `<url> (<lock token> ["etag"]) (Not <lock token>)`. */
async function anyListHolds({ path, grant, files, locks }: Exchange, header: string): Promise<boolean> {
  if (header.split('(').length - 1 > MAX_IF_LISTS)
    throw new HttpError(400, `the If header is too long: expected at most ${MAX_IF_LISTS} lists`);
  let subject = path;
  for (const [, url, list] of header.matchAll(/<([^<>]*)>|\(([^()]*)\)/g)) {
    if (url !== undefined) subject = pathOfUrl(url);
    if (list === undefined || !isWithin(subject, grant.path)) continue;
    const states = locks.on(subject).map(({ token }) => `<${token}>`);
    if (list.includes('[')) states.push(`[${etagOf(await files.find(subject))}]`);
    const conditions = [...list.matchAll(/(Not\s*)?(<[^<>]*>|\[[^[\]]*\])/gi)];
    if (conditions.every(([, not, state]) => states.includes(state!) === (not === undefined))) return true;
  }
  return false;
}
