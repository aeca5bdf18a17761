import { ContractError } from '@barksim/sim-core';

/** Servers accept several spellings of a name. */
const normalize = (name: string): string => name.toLowerCase().replaceAll('-', '_');

/** Throws ContractError if the option `settings` of a server has one of the names on which the simulation depends. */
export function refuseFixedSettings(settings: object, fixedNames: readonly string[]): void {
  const given = Object.keys(settings).map(normalize);
  const name = fixedNames.find((each) => given.includes(normalize(each)));
  if (name !== undefined)
    throw new ContractError(`the setting ${name} cannot be changed: barksim sets it, or another option does`);
}
