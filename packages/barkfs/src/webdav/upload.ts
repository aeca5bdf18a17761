/** PUT (RFC 4918 §9.7). The upload goes to a temporary file, which then atomically replaces the target. */
import type { Attributes } from 'barkfs/nodes';
import { HttpError } from '../http-error.ts';
import { DEFAULT_MAX_FILE_BYTES } from '../access/tokens.ts';
import { hashBody, MODIFIED, parseSeconds, storedPropertiesOf } from './attributes.ts';
import { checkConditions } from './conditions.ts';
import { refuseExisting } from './copy-and-move.ts';
import { bodyOf, headerOf, refuseOrphan, reply, requireParent, type Exchange } from './exchange.ts';

export async function upload(exchange: Exchange): Promise<void> {
  const { response, files, path, grant } = exchange;
  if (headerOf(exchange, 'content-range') !== undefined) throw new HttpError(400, 'expected a whole file, not a range');
  const time = timeOf(exchange);
  const [existing] = await Promise.all([files.kindOf(path), requireParent(exchange, path)]);
  if (existing === 'directory') throw new HttpError(405, `${path}: it is a directory`);
  await checkConditions(exchange, path);
  const noReplace = headerOf(exchange, 'if-none-match') === '*';
  const maxBytes = grant.maxFileBytes ?? DEFAULT_MAX_FILE_BYTES;
  const body = hashBody(bodyOf(exchange, maxBytes), headerOf(exchange, 'oc-checksum'));
  await files.withTemporary(path, async (temporary) => {
    await files.write(temporary, body.parts);
    const hashes = body.finish();
    await files.turns.run(path, async () => {
      exchange.authenticate();
      const condition = await checkConditions(exchange, path);
      const attributes = { ...storedPropertiesOf(existing && (await files.find(path))), ...hashes, ...time };
      const renamed = files
        .run({ f: 'rename', path: temporary, to: path, noReplace, attributes, ...condition })
        .catch(refuseOrphan(path));
      await (noReplace ? renamed.catch(refuseExisting(path)) : renamed);
    });
  });
  if (MODIFIED in time) response.setHeader('x-oc-mtime', 'accepted');
  reply(exchange, existing === undefined ? 201 : 204);
}

function timeOf(exchange: Exchange): Attributes {
  const header = headerOf(exchange, 'x-oc-mtime');
  if (header === undefined) return {};
  const seconds = parseSeconds(header);
  if (seconds === undefined) throw new HttpError(400, 'expected a Unix timestamp in the X-OC-Mtime header');
  return { [MODIFIED]: seconds };
}
