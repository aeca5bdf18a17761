import { ContractError } from '@barksim/sim-core';

/** Normalizes a setting's name, since servers accept several spellings. */
const normalize = (name: string): string => name.toLowerCase().replaceAll('-', '_');

/** Throws ContractError if `settings` tries to change a setting that the simulation depends on. */
export function refuseFixedSettings(settings: object, fixedNames: readonly string[]): void {
  const given = Object.keys(settings).map(normalize);
  const name = fixedNames.find((each) => given.includes(normalize(each)));
  if (name !== undefined)
    throw new ContractError(`the setting ${name} cannot be changed: it is controlled by barksim or by another option`);
}
