/**
 * This folder and `bindings/` contain all the code that relies on Node.js internals: native bindings, handles,
 * underscore-prefixed members and internal symbols. Any Node.js release can change them, so each use documents its
 * assumptions and checks that the API exists. `test/node-internals.test.ts` keeps internals out of other folders.
 *
 * These checks can't detect a change in behavior. `npm run compare-nodes` and Node's own tests cover that.
 */
import process from 'node:process';
import { ScenarioError } from '@barksim/sim-core';
import { TESTED_MAJOR } from './node-version.ts';

const missing: string[] = [];

function refuse(names: readonly string[]): never {
  throw new ScenarioError(
    `simulated processes need Node.js internals that are missing from version ${process.versions.node} ` +
      `(${names.join(', ')}): use an earlier release of Node.js ${TESTED_MAJOR}, or upgrade barksim`,
    undefined,
  );
}

/** Asserts that a Node.js internal exists, and returns it. Throws ScenarioError if it's undefined. */
export function required<Part>(name: string, part: Part | undefined): Part {
  return part ?? refuse([name]);
}

/** Records any missing Node.js internals instead of throwing, so that scenarios without processes still work. */
export function assumeMembers(name: string, owner: object, ...members: readonly string[]): void {
  missing.push(...members.filter((member) => !(member in owner)).map((member) => `${name}.${member}`));
}

/** Throws ScenarioError if a member declared with `assumeMembers` is missing. */
export function checkPrivateParts(): void {
  if (missing.length > 0) refuse(missing);
}

/**
 * Returns a native binding. Throws ScenarioError if any of `members` is missing. Assumes that `process.binding` returns
 * the objects that Node's library uses or, for a few bindings, a copy with the same members.
 */
export function binding<Binding = any>(name: string, ...members: readonly string[]): Binding {
  const found = required('process.binding', Reflect.get(process, 'binding'))(name);
  for (const member of members) required(`${member} in the ${name} binding`, found[member]);
  return found;
}

/** Finds one of Node's unexported symbols on an object that uses it as a key. */
export function findSymbol(owner: object, description: string): symbol {
  const symbol = Object.getOwnPropertySymbols(owner).find((each) => each.description === description);
  return required(`the symbol '${description}'`, symbol);
}
