/** Conditional requests: entity tags (RFC 9110 §13), locks and the `If` header (RFC 4918 §10.4). */
import type { Entry, FileStart } from '../gateway/file-system.ts';
import { HttpError } from '../gateway/http-error.ts';
import { isWithin, pathOfUrl } from '../gateway/paths.ts';
import { headerOf, type Exchange } from './exchange.ts';
import type { Lock } from './locks.ts';

/** Gateways never change a file in place, so its id identifies its content. */
export function etagOf(entry: Entry | FileStart | undefined): string | undefined {
  return entry !== undefined && 'fileId' in entry ? `"${entry.fileId}"` : undefined;
}

/** Whether a header such as `If-Match` names the entry. Undefined without the header. */
export function namesEntry(header: string | undefined, entry: Entry | undefined): boolean | undefined {
  return header?.split(/\s*,\s*/).some((tag) => (tag === '*' ? entry !== undefined : tag === etagOf(entry)));
}

export function holdsLock(exchange: Exchange, { client, token }: Lock, header = 'if'): boolean {
  return client === exchange.grant.name && headerOf(exchange, header)?.includes(`<${token}>`) === true;
}

/** Throws unless the conditions of the request hold, and the client has the locks of the paths that it changes. */
export async function checkConditions(exchange: Exchange, ...changed: readonly string[]): Promise<void> {
  const { files, path, locks } = exchange;
  const [wanted, unwanted, lists] = ['if-match', 'if-none-match', 'if'].map((name) => headerOf(exchange, name));
  const entry = (wanted ?? unwanted) === undefined ? undefined : await files.find(path);
  const tagsFit = namesEntry(wanted, entry) !== false && namesEntry(unwanted, entry) !== true;
  if (!tagsFit || (lists !== undefined && !(await anyListHolds(exchange, lists))))
    throw new HttpError(412, `${path}: a condition of the request does not hold`);
  for (const each of changed) locks.check(each, (lock) => holdsLock(exchange, lock));
}

/** The header looks like `<url> (<lock token> ["etag"]) (Not <lock token>)`. */
async function anyListHolds({ path, grant, files, locks }: Exchange, header: string): Promise<boolean> {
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
