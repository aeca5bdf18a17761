/** The stores that Maelstrom offers to programs: https://github.com/jepsen-io/maelstrom/blob/main/doc/services.md */
import { isDeepStrictEqual } from 'node:util';
import { program, SECOND, type Micros, type Node, type Program } from '@barksim/authoring';
import { formatJson } from '../linux/json-lines.ts';
import { ERROR_CODES, type Body, type Envelope } from './protocol.ts';

/** A key-value store. Version N is its state after the first N writes. */
interface Store {
  readonly writes: { readonly key: unknown; readonly value: unknown; readonly atMicros: Micros }[];
  /** The last version that each client has seen. */
  readonly seen: Record<string, number>;
}

interface Consistency {
  /** Returns the oldest version that a client may see. */
  oldestVersion(store: Store, client: string, nowMicros: Micros): number;
  /** Whether a compare-and-set may succeed on an old version. */
  readonly losesUpdates?: true;
}

const LWW_LAG_MICROS: Micros = SECOND;

export const KEY_VALUE_SERVICES: Readonly<Record<string, Program<Store, Envelope>>> = {
  'lin-kv': service({ oldestVersion: ({ writes }) => writes.length }),
  'seq-kv': service({ oldestVersion: ({ seen }, client) => seen[client] ?? 0 }),
  'lww-kv': service({
    oldestVersion: ({ writes }, _client, nowMicros) =>
      writes.findLastIndex(({ atMicros }) => atMicros <= nowMicros - LWW_LAG_MICROS) + 1,
    losesUpdates: true,
  }),
};

function service(consistency: Consistency): Program<Store, Envelope> {
  return program<Store, Envelope>({
    start: () => ({ writes: [], seen: {} }),
    on: {
      message(store, request, _from, node) {
        const body = { ...serve(store, request, consistency, node), in_reply_to: request.body['msg_id'] ?? null };
        node.send(node.find(request.src), { type: 'message', src: node.name, body });
      },
    },
  });
}

/** Handles a request. Requests that don't write anything may be served from a stale version. */
function serve(store: Store, { src, body }: Envelope, consistency: Consistency, { random, clock }: Node): Body {
  const { writes } = store;
  const { key = null } = body;
  const atMicros = clock.monotonic();
  const tryAt = (version: number) => {
    const known = writes.findLast((write, at) => at < version && isDeepStrictEqual(write.key, key))?.value;
    const { reply, value = known } = apply(body, known);
    return { version, reply, value, changes: !isDeepStrictEqual(value, known) };
  };
  let result = tryAt(random.int(consistency.oldestVersion(store, src, atMicros), writes.length));
  if (result.changes && consistency.losesUpdates !== true) result = tryAt(writes.length);
  store.seen[src] = result.changes ? writes.push({ key, value: result.value, atMicros }) : result.version;
  return result.reply;
}

/** Applies a request to the `known` value (undefined for a missing key). Returns the reply and any new value. */
function apply(request: Body, known: unknown): { readonly reply: Body; readonly value?: unknown } {
  const { type, value = null, from = null, to = null, create_if_not_exists: creates = false } = request;
  const error = (code: number, text: string) => ({ reply: { type: 'error', code, text } });
  if (type === 'write') return { reply: { type: 'write_ok' }, value };
  if (type !== 'read' && type !== 'cas') return error(ERROR_CODES.notSupported, 'expected read, write or cas');
  if (known === undefined && !(type === 'cas' && creates === true))
    return error(ERROR_CODES.keyDoesNotExist, 'key does not exist');
  if (type === 'read') return { reply: { type: 'read_ok', value: known } };
  if (known === undefined || isDeepStrictEqual(known, from)) return { reply: { type: 'cas_ok' }, value: to };
  return error(ERROR_CODES.preconditionFailed, `current value ${formatJson(known)} is not ${formatJson(from)}`);
}
