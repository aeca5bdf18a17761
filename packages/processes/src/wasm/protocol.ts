/** The JSON events and effects exchanged with a WebAssembly guest, as documented in `docs/reference/formats.md`. */
import { tryParseJson, type Micros, type Typed } from '@barksim/sim-core';

/** The input for one call to a WebAssembly module's `step` function. Modules may rely on the order of the fields. */
export type GuestEvent =
  | {
      readonly event: 'start';
      readonly node: string;
      /** The names of all nodes in this node's group, including its own. */
      readonly peers: readonly string[];
      readonly options: unknown;
      readonly records: readonly unknown[];
      readonly saved: unknown;
      /** Whether `records` and `saved` would survive a power loss. */
      readonly isDurable: boolean;
    }
  | { readonly event: 'message'; readonly from: string; readonly message: Typed }
  | { readonly event: 'timer'; readonly name: string }
  | { readonly event: 'synced' };

/** An action that a WebAssembly module requests by calling `emit`, such as sending a message. */
export type Effect =
  | { readonly effect: 'send'; readonly to: string; readonly message: Typed }
  | { readonly effect: 'timer'; readonly name: string; readonly afterMicros: Micros }
  | { readonly effect: 'append'; readonly record: unknown }
  | { readonly effect: 'save'; readonly value: unknown }
  | { readonly effect: 'sync' }
  | { readonly effect: 'warn'; readonly name: string; readonly text: string }
  | { readonly effect: 'expose'; readonly name: string; readonly value: unknown }
  | { readonly effect: 'splice'; readonly name: string; readonly keep: number; readonly items: readonly unknown[] };

/** Thrown when a WebAssembly module traps or emits something invalid. The run reports it as a violation. */
export class GuestError extends Error {
  override readonly name = 'GuestError';
}

type FieldType = readonly [test: (value: any) => boolean, expected: string];

const TEXT: FieldType = [(value) => typeof value === 'string', 'a string'];
const COUNT: FieldType = [(value) => Number.isSafeInteger(value) && value >= 0, 'an integer >= 0'];
const VALUE: FieldType = [(value) => value !== undefined, 'any value'];
const LIST: FieldType = [Array.isArray, 'a list'];
const MESSAGE: FieldType = [(value) => typeof value?.type === 'string', 'an object with a string `type` field'];

const FIELDS = new Map<Effect['effect'], Readonly<Record<string, FieldType>>>([
  ['send', { to: TEXT, message: MESSAGE }],
  ['timer', { name: TEXT, afterMicros: COUNT }],
  ['append', { record: VALUE }],
  ['save', { value: VALUE }],
  ['sync', {}],
  ['warn', { name: TEXT, text: TEXT }],
  ['expose', { name: TEXT, value: VALUE }],
  ['splice', { name: TEXT, keep: COUNT, items: LIST }],
]);

/** How many characters of a module's malformed output to quote in the error message. */
const QUOTED_LENGTH = 120;

/** Parses the JSON that a WebAssembly module passed to `emit`. Throws GuestError if it is malformed. */
export function readEffect(text: string, node: string): Effect {
  const effect = tryParseJson(text);
  if (effect === undefined) throw malformed(text, node, 'JSON');
  const fields = FIELDS.get(effect?.effect);
  if (fields === undefined) throw malformed(text, node, `\`effect\` to be one of ${[...FIELDS.keys()].join(', ')}`);
  for (const name in fields) {
    const [test, expected] = fields[name]!;
    if (!test(effect[name])) throw malformed(text, node, `${expected} in \`${name}\``);
  }
  return effect;
}

function malformed(text: string, node: string, expected: string): GuestError {
  const quoted = text.length > QUOTED_LENGTH ? `${text.slice(0, QUOTED_LENGTH)}…` : text;
  return new GuestError(`${node} emitted the malformed effect '${quoted}': expected ${expected}`);
}
