/** Checks the types of the options of a program, for scenarios that no compiler has checked. */
import { inspect } from 'node:util';
import { ContractError } from '@barksim/sim-core';
import { RESERVED_DESCRIPTORS } from './guest/descriptors.ts';

type Test = (value: unknown) => boolean;

const isText: Test = (value) => typeof value === 'string';
const isListOfTexts: Test = (value) => Array.isArray(value) && value.every(isText);
const isRecordOf =
  (test: Test): Test =>
  (value) =>
    typeof value === 'object' && value !== null && !Array.isArray(value) && Object.values(value).every(test);

export type OptionTypes = Readonly<Record<string, readonly [test: Test, expected: string]>>;

export const PROGRAM_OPTION_TYPES: OptionTypes = {
  build: [(value) => 'prepare' in Object(value), "cachedBuild({ command: 'npm run build' }) of barksim/servers"],
  args: [(value) => isListOfTexts(value) || typeof value === 'function', "a list of strings, such as ['--port', '80']"],
  nodeOptions: [
    (value) => isListOfTexts(value) && !(value as string[]).some((word) => /^-[\w-]+ /.test(word)),
    "a list with one string for each word, such as ['--require', './setup.cjs']",
  ],
  visibleFiles: [isListOfTexts, "a list of files, such as ['.env']"],
  substitutes: [
    isRecordOf((file) => isText(file) || file instanceof URL),
    "files by module, such as { level: 'sim/level.ts' }",
  ],
  addons: [isRecordOf(isText), "'run' or 'hide' by package, such as { farmhash: 'run' }"],
  maxDescriptors: [
    (value) => Number.isInteger(value) && (value as number) > RESERVED_DESCRIPTORS,
    `an integer above ${RESERVED_DESCRIPTORS}`,
  ],
};

/** Throws ContractError. */
export function checkOptionTypes(options: object, types: OptionTypes): void {
  for (const [name, [test, expected]] of Object.entries(types)) {
    const value: unknown = Reflect.get(options, name);
    if (value !== undefined && !test(value))
      throw new ContractError(`invalid ${name} ${inspect(value, { breakLength: Infinity })}: expected ${expected}`);
  }
}
