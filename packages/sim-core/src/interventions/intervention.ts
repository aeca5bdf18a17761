/**
 * An intervention decides one outcome of a run that would otherwise be random: whether a message is lost, or when a
 * timer fires. All other outcomes keep their random numbers.
 */
import * as s from '../validation/schema.ts';
import type { Micros } from '../values/time.ts';

/**
 * An intervention of a plan. Plain JSON.
 *
 * `on` names what it affects. The names do not depend on event numbers, so they stay valid when the program changes.
 * Occurrences count from 1.
 *
 * | `on`                           | affects                                             | actions                            |
 * | ------------------------------ | --------------------------------------------------- | ---------------------------------- |
 * | `n1>n2 append-entries #3`      | the third message of this type from n1 to n2        | `drop`, `delay`, `at`, `duplicate` |
 * | `n1>n2 append-entries *`       | all messages of this type from n1 to n2             | `drop`                             |
 * | `n1>n2 *`                      | all messages from n1 to n2                          | `drop`                             |
 * | `n1 *`                         | all messages from and to n1                         | `drop`                             |
 * | `n1 timer election-timeout #2` | the second time that n1 sets or resets such a timer | `now`, `delay`, `at`, `never`      |
 * | `c1 operation #5`              | the fifth operation that c1 invokes                 | `skip`                             |
 *
 * `at` gives the virtual time at which the message arrives or the timer fires.
 *
 * Occurrences of a message are the `send` lines of the trace with this sender, receiver and type. They include lost
 * messages. Messages of a node to itself cannot be affected.
 *
 * A skipped operation has no effect: the messages of the client are lost until the operation ends. The client behaves
 * as if nobody answers.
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

/** A name in an intervention. */
export interface InterventionName {
  readonly kind: 'node' | 'message' | 'timer';
  readonly name: string;
}

/** Returns the nodes, message types and timer types that an intervention names. */
export function namesIn({ on }: Intervention): InterventionName[] {
  const words = on.split(' ');
  const nodes = words[0]!.split('>').map((name) => ({ kind: 'node', name }) as const);
  // Types may contain spaces. The last word is the occurrence.
  const type = words.slice(1, -1).join(' ');
  if (nodes.length === 2) return type === '' ? nodes : [...nodes, { kind: 'message', name: type }];
  return type.startsWith('timer ') ? [...nodes, { kind: 'timer', name: type.slice('timer '.length) }] : nodes;
}
