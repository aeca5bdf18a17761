/** Explains why a recorded request failed to replay. */
import { isSecretName } from '@barksim/wire';
import type { LiveValues } from './bind.ts';
import type { HttpReply } from './exchange.ts';
import { isFromMail, keyOf, type LinkedExchange } from './link.ts';
import { slotsOf } from './slots.ts';
import { restoreRequest, STAND_IN, type FindVariable } from './stand-ins.ts';

const SHOWN_LENGTH = 120;
const MISSING_PREFIX = 'If your tests omit a route prefix, such as /api, add it to `baseUrl`';
const RATE_LIMIT =
  'barksim sends requests faster and more often than you recorded them, so raise the rate limit in the scenario';

/** Describes an unexpected response. The body is masked before it's truncated, or half a credential could leak. */
export function explain(
  exchange: LinkedExchange,
  reply: HttpReply,
  live: LiveValues,
  { mask, findVariable }: { mask: (text: string) => string; findVariable: FindVariable },
): string {
  const start = mask(reply.headers['location'] ?? reply.body)
    .replaceAll(/\s+/g, ' ')
    .trim()
    .slice(0, SHOWN_LENGTH);
  const recorded =
    reply.status === exchange.reply.status ? 'with a different outcome' : `instead of ${exchange.reply.status}`;
  const cause =
    (reply.status === 429 ? RATE_LIMIT : undefined) ??
    findMissingValue(exchange, live) ??
    findMasked({ ...exchange, request: restoreRequest(exchange.request, findVariable) }) ??
    (isDenied(reply) ? findCredential(exchange) : undefined) ??
    (reply.status === 404 && exchange.links.size === 0 ? MISSING_PREFIX : undefined);
  return `gets status ${reply.status} ${recorded}${start && ` (${start})`}${cause === undefined ? '' : `. ${cause}`}`;
}

function isDenied({ status }: HttpReply): boolean {
  return status === 401 || status === 403;
}

function findMissingValue({ links }: LinkedExchange, live: LiveValues): string | undefined {
  const missing = [...links.values()].find(({ from, place }) => live.get(from)?.has(place) !== true);
  if (missing === undefined) return undefined;
  const { from, place } = missing;
  if (!live.has(from)) return `It needs request ${from}, which failed to replay`;
  return isFromMail(missing)
    ? `It needs an email sent by request ${from}, which was not found: check the \`mails\` option`
    : `It needs ${place}, which is missing from the response to request ${from}`;
}

function findMasked({ request, links }: LinkedExchange): string | undefined {
  const masked = slotsOf(request).find((slot) => STAND_IN.test(slot.value) && !links.has(keyOf(slot)));
  if (masked === undefined) return undefined;
  const [, variable] = STAND_IN.exec(masked.value)!;
  return variable === undefined
    ? `Its \`${masked.name}\` was masked, because it didn't come from a response. ` +
        'If it is a dummy value, add it to .env.example and record again'
    : `Its \`${masked.name}\` was masked, so replaying it needs the variable ${variable} in the service's \`env\``;
}

function findCredential(exchange: LinkedExchange): string | undefined {
  const { request, links } = exchange;
  const credentials = slotsOf(request).filter(
    ({ part, name }) => (part !== 'path' && isSecretName(name)) || (part === 'header' && !(name in request.headers)),
  );
  if (credentials.length === 0)
    return 'It has no cookie or token. Browsers remove them, unless you export the HAR file with sensitive data';
  const unlinked = credentials.find((slot) => !links.has(keyOf(slot)));
  return (
    unlinked &&
    `Its \`${unlinked.name}\` didn't come from an earlier response: ` +
      'it may have expired, be signed with a different secret, or belong to a missing account'
  );
}
