/**
 * This folder has all code that uses private parts of Node.js: native bindings, handles, members with an underscore and
 * internal symbols. Any release of Node.js may change them. Each use says what it assumes, and checks that the part exists.
 * `test/node-internals.test.ts` keeps them out of other folders.
 *
 * No check can tell that a part behaves differently. `npm run compare-nodes` and Node's own tests look for that.
 */
import process from 'node:process';
import { ScenarioError } from '@barksim/sim-core';
import { TESTED_VERSIONS } from './node-version.ts';

const missing: string[] = [];

function refuse(names: readonly string[]): never {
  throw new ScenarioError(
    `simulated processes need private parts of Node.js that version ${process.versions.node} lacks (${names.join(', ')}): ` +
      `use an earlier release of Node.js ${TESTED_VERSIONS}, or a later one of barksim`,
    undefined,
  );
}

/** Returns a private part that is needed at once. Throws ScenarioError if it is undefined. */
export function required<Part>(name: string, part: Part | undefined): Part {
  return part ?? refuse([name]);
}

/** Declares members that only running processes need. Scenarios without processes work without them. */
export function assumeMembers(name: string, owner: object, ...members: readonly string[]): void {
  missing.push(...members.filter((member) => !(member in owner)).map((member) => `${member} of ${name}`));
}

/** Throws ScenarioError if a member of `assumeMembers` is missing. */
export function checkPrivateParts(): void {
  if (missing.length > 0) refuse(missing);
}

/**
 * Returns a native binding. Throws ScenarioError if it lacks one of the members. Assumes that `process.binding` returns the
 * objects that Node's library uses, or for a few bindings a copy with the same members.
 */
export function binding<Binding = any>(name: string, ...members: readonly string[]): Binding {
  const found = required('process.binding', Reflect.get(process, 'binding'))(name);
  for (const member of members) required(`${member} of the binding ${name}`, found[member]);
  return found;
}

/** Returns an internal symbol, which Node.js does not export, from an object that has it. */
export function findSymbol(owner: object, description: string): symbol {
  const symbol = Object.getOwnPropertySymbols(owner).find((each) => each.description === description);
  return required(`the symbol '${description}'`, symbol);
}
