/**
 * An intervention forces an outcome that would otherwise be random, such as whether a message is lost or when a timer
 * fires. The random numbers behind all other outcomes stay the same.
 */
import * as s from '../validation/schema.ts';
import type { Micros } from '../values/time.ts';

/**
 * A change to a specific message, timer or operation, stored in a plan as plain JSON.
 *
 * `on` selects the target. It doesn't depend on event numbers, so it stays valid when the program changes. Occurrences
 * are numbered from 1.
 *
 * | `on`                   | affects                                      | actions                            |
 * | ---------------------- | -------------------------------------------- | ---------------------------------- |
 * | `n1>n2 vote #3`        | the third message of this type from n1 to n2 | `drop`, `delay`, `at`, `duplicate` |
 * | `n1>n2 vote *`         | all messages of this type from n1 to n2      | `drop`                             |
 * | `n1>n2 *`              | all messages from n1 to n2                   | `drop`                             |
 * | `n1 *`                 | all messages to and from n1                  | `drop`                             |
 * | `n1 timer election #2` | the second time n1 sets or resets this timer | `now`, `delay`, `at`, `never`      |
 * | `c1 operation #5`      | the fifth operation that c1 invokes          | `skip`                             |
 *
 * `at` sets the virtual time at which the message arrives or the timer fires.
 *
 * Messages are numbered by counting the trace's `send` lines with the same sender, receiver and type, so lost messages
 * count too. You can't intervene on a message that a node sends to itself.
 *
 * Skipping an operation drops the client's messages until the operation ends. To the client, it looks as if nobody is
 * responding.
 */
export type Intervention =
  | { readonly on: string; readonly action: 'drop' | 'duplicate' | 'now' | 'never' | 'skip' }
  | { readonly on: string; readonly action: 'delay'; readonly delayMicros: Micros }
  | { readonly on: string; readonly action: 'at'; readonly atMicros: Micros };

const FORMS: readonly { readonly pattern: RegExp; readonly actions: readonly Intervention['action'][] }[] = [
  { pattern: /^\S+ timer .+ #[1-9]\d*$/, actions: ['now', 'delay', 'at', 'never'] },
  { pattern: /^\S+ operation #[1-9]\d*$/, actions: ['skip'] },
  { pattern: /^\S+>\S+ .+ #[1-9]\d*$/, actions: ['drop', 'delay', 'at', 'duplicate'] },
  { pattern: /^\S+(>\S+( .+)?)? \*$/, actions: ['drop'] },
];

const NAME = s.satisfying(
  (on) => typeof on === 'string' && FORMS.some(({ pattern }) => pattern.test(on)),
  'a name such as "n1>n2 vote #3", "n1>n2 vote *", "n1>n2 *", "n1 *", "n1 timer election #2" or "c1 operation #5"',
);
const ACTION = s.byValue(({ on, action }) => {
  const { actions } = FORMS.find(({ pattern }) => pattern.test(on))!;
  if (actions.includes(action)) return TIMED.get(action) ?? UNTIMED;
  const expected = `${actions.join(' or ')} for ${JSON.stringify(on)}`;
  return s.fields({ action: s.satisfying(() => false, expected) }, {}, s.anything);
});
const UNTIMED = s.fields({ on: s.text, action: s.text });
const TIMED = new Map([
  ['delay', s.fields({ on: s.text, action: s.text, delayMicros: s.count })],
  ['at', s.fields({ on: s.text, action: s.text, atMicros: s.count })],
]);

export const INTERVENTIONS = s.listOf(s.both(s.fields({ on: NAME }, {}, s.anything), ACTION));

/** A node, message type or timer type that an intervention refers to. */
export interface InterventionName {
  readonly kind: 'node' | 'message' | 'timer';
  readonly name: string;
}

/** Returns the nodes, message types and timer types that an intervention refers to. */
export function namesIn({ on }: Intervention): InterventionName[] {
  const words = on.split(' ');
  const nodes = words[0]!.split('>').map((name) => ({ kind: 'node', name }) as const);
  // Types may contain spaces. The last word is the occurrence.
  const type = words.slice(1, -1).join(' ');
  if (nodes.length === 2) return type === '' ? nodes : [...nodes, { kind: 'message', name: type }];
  return type.startsWith('timer ') ? [...nodes, { kind: 'timer', name: type.slice('timer '.length) }] : nodes;
}
