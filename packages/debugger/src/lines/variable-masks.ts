/** Masks a program's variables. A variable with a harmless name may hold a credential that another place reveals. */
import { shownState, type World } from '@barksim/sim-core/internal';
import type { Pause } from './pause.ts';
import { textOf, type MaskText } from './values.ts';

/** Learns the credentials in the state of the current event's node. */
export function learnSecretsOfNode({ nodes, queue, secrets }: World): void {
  const node = nodes[queue.node];
  if (node?.state !== undefined) secrets.mask(shownState(node));
}

/** Learns the credentials in a frame's variables, and in the state of its node. */
export function learnSecretsOfFrame(pause: Pause, depth: number): void {
  learnSecretsOfNode(pause.world);
  for (const variables of pause.scopes(depth).values())
    for (const [name, value] of variables) textOf(value, maskFor(pause.world.secrets, name));
}

/** Returns the mask for the value of a variable or an expression. It takes text, so it runs no getters. */
export function maskFor(secrets: World['secrets'], code: string): MaskText {
  const prefix = `${lastNameIn(code)} = `;
  return (text) => {
    secrets.texts?.search(prefix + text);
    return secrets.mask(prefix + text).slice(prefix.length);
  };
}

/** Returns `apiKey` for `state.apiKey[at]` and for `settings.get('apiKey')`. */
export function lastNameIn(code: string): string {
  return (
    code
      .replaceAll(/\[\w+\]/g, '')
      .match(/[\w-]+/g)
      ?.at(-1) ?? ''
  );
}
