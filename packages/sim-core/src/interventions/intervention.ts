/**
 * An intervention decides one outcome of a run that would otherwise be random: whether a message is lost, or when a
 * timer fires. All other outcomes keep their random numbers.
 */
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

/** Returns a description of the first problem, or undefined. `where` is the path of the intervention in the plan. */
export function interventionProblem(value: unknown, where: string): string | undefined {
  if (typeof value !== 'object' || value === null) return `${where} is ${JSON.stringify(value)}; expected an object`;
  const { on, action, delayMicros, atMicros, ...others } = value as Readonly<Record<string, unknown>>;
  const form = typeof on === 'string' ? FORMS.find(({ pattern }) => pattern.test(on)) : undefined;
  if (form === undefined) {
    const examples = '"n1>n2 vote #3", "n1>n2 vote *", "n1>n2 *", "n1 *", "n1 timer election #2" or "c1 operation #5"';
    return `${where}.on is ${JSON.stringify(on)}; expected a name such as ${examples}`;
  }
  if (!form.actions.includes(action as Intervention['action']))
    return `${where}.action is ${JSON.stringify(action)}; expected ${form.actions.join(' or ')} for ${JSON.stringify(on)}`;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    return `${where}.${unknown} is not a known field; expected on, action, delayMicros, atMicros`;
  for (const [field, time, needs] of [
    ['delayMicros', delayMicros, 'delay'],
    ['atMicros', atMicros, 'at'],
  ]) {
    if (action !== needs && time !== undefined)
      return `${where}.${String(field)} is set; expected it for the action ${String(needs)} only`;
    if (action === needs && !(Number.isSafeInteger(time) && (time as number) >= 0))
      return `${where}.${String(field)} is ${JSON.stringify(time)}; expected an integer >= 0`;
  }
  return undefined;
}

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
