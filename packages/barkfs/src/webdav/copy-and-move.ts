/** COPY and MOVE (RFC 4918 §9.8, §9.9). The master enforces `Overwrite: F`, so it is atomic even across gateways. */
import type { ChangeCondition, DoneResult } from 'barkfs/nodes';
import type { Entry } from '../files/file-system.ts';
import { HttpError, ignoring } from '../http-error.ts';
import { isWithin, pathOfUrl } from '../files/paths.ts';
import { authorize } from '../access/tokens.ts';
import { checkConditions } from './conditions.ts';
import { headerOf, reply, requireParent, type Exchange } from './exchange.ts';

export async function copyOrMove(exchange: Exchange): Promise<void> {
  const { request, files, path, grant, locks } = exchange;
  const to = destinationOf(exchange);
  const isMove = request.method === 'MOVE';
  const overwrite = headerOf(exchange, 'overwrite')?.toUpperCase() ?? 'T';
  if (overwrite !== 'T' && overwrite !== 'F') throw new HttpError(400, 'expected T or F in the Overwrite header');
  authorize(grant, 'write', to);
  if (isWithin(to, path) || isWithin(path, to))
    throw new HttpError(403, `${path} and ${to}: the source and destination must not overlap`);
  const status = await files.turns.run(to, async () => {
    const [source, existing] = await Promise.all([files.lookUp(path), files.kindOf(to), requireParent(exchange, to)]);
    const condition = await checkConditions(exchange, to, ...(isMove ? [path] : []));
    const replaceWith = async (from: string): Promise<void> => {
      // A rename can only replace a file with a file, so anything else has to be removed first.
      if (existing !== undefined && (existing !== 'file' || source.kind !== 'file'))
        await files.remove(to).catch(ignoring(404));
      await files.run({ f: 'rename', path: from, to, ...condition });
    };
    if (overwrite === 'F') {
      const created = isMove
        ? files.run({ f: 'rename', path, to, noReplace: true, ...condition })
        : copy(exchange, source, to, condition);
      await created.catch(refuseExisting(to));
      return 201;
    }
    if (isMove) await replaceWith(path);
    else
      await files.withTemporary(to, (temporary) =>
        copy(exchange, source, temporary).then(() => replaceWith(temporary)),
      );
    return existing === undefined ? 201 : 204;
  });
  if (isMove) locks.removeWhere((held) => isWithin(held.path, path));
  reply(exchange, status);
}

/** Returns a `catch` handler that turns an "already exists" error into 412 Precondition Failed. */
export function refuseExisting(path: string): (error: unknown) => never {
  return (error) => {
    ignoring(405)(error);
    throw new HttpError(412, `${path}: already exists`);
  };
}

/** Copies an entry by taking a snapshot, which shares its chunks with the original. */
async function copy(
  exchange: Exchange,
  { kind, path }: Entry,
  to: string,
  condition?: ChangeCondition,
): Promise<unknown> {
  const { files, grant, limits } = exchange;
  if (kind === 'file') return files.run({ f: 'snapshot', path, to, ...condition });
  if (headerOf(exchange, 'depth') === '0') return files.run({ f: 'mkdir', path: to });
  return limits.copyTree(
    grant,
    () => performance.now(),
    async () => (await files.run<DoneResult>({ f: 'snapshot', path, to, withCount: true })).count!,
  );
}

function destinationOf(exchange: Exchange): string {
  const destination = headerOf(exchange, 'destination');
  if (destination === undefined) throw new HttpError(400, 'expected a Destination header');
  const [origin = '', scheme = 'http:'] = /^([a-z][a-z\d+.-]*:)?\/\/[^/]*/i.exec(destination) ?? [];
  const host = headerOf(exchange, 'host');
  // The scheme may differ behind a proxy.
  const hostOf = (url: string): string | undefined => URL.parse(url)?.host;
  const isOwn =
    /^https?:$/i.test(scheme) && hostOf(origin.replace(/^\/\//, 'http://')) === hostOf(`${scheme}//${host}`);
  if (origin !== '' && !isOwn) throw new HttpError(502, `the destination is on ${origin}: expected a path on ${host}`);
  return pathOfUrl(destination.slice(origin.length));
}
