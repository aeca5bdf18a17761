/** Masks credentials in variables, including values that were identified as credentials elsewhere in the run. */
import { shownState, type World } from '@barksim/sim-core/internal';
import type { Pause } from './pause.ts';
import { textOf, type MaskText } from './values.ts';

/** Registers any credentials in the current node's state. */
export function learnSecretsOfNode({ nodes, queue, results: { secrets } }: World): void {
  const node = nodes[queue.node];
  if (node?.state !== undefined) secrets.mask(shownState(node));
}

/** Registers any credentials in a frame's variables and in its node's state. */
export function learnSecretsOfFrame(pause: Pause, depth: number): void {
  learnSecretsOfNode(pause.world);
  for (const variables of pause.scopes(depth).values())
    for (const [name, value] of variables) textOf(value, maskFor(pause.world.results.secrets, name));
}

/** Returns a function that masks a variable's or expression's value. It works on strings, so no getters run. */
export function maskFor(secrets: World['results']['secrets'], code: string): MaskText {
  const prefix = `${lastNameIn(code)} = `;
  return (text) => {
    secrets.texts?.search(prefix + text);
    return secrets.mask(prefix + text).slice(prefix.length);
  };
}

/** Returns the last name in an expression, such as `apiKey` in `state.apiKey[at]` or `settings.get('apiKey')`. */
export function lastNameIn(code: string): string {
  const names = code.replaceAll(/\[\w+\]/g, '').match(/[\w-]+/g);
  return names?.at(-1) ?? '';
}
