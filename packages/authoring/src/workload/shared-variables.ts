/**
 * Refuses a check outside of the simulation that reads a variable of the workload. It would see a copy that never changes,
 * and pass. This reads the source of the functions, so it does not see into the helpers that they call.
 */
import { ContractError } from '@barksim/sim-core';
import type { Groups } from '../groups.ts';
import type { ScenarioOptions } from '../scenario-options.ts';

/** Matches `orders.push(`, `orders[id] =`, `count +=` and the like. The group is the variable. */
const CHANGE =
  /(?<![\w$.])([a-z_$][\w$]*)(?:(?:\.[\w$]+|\[[^\]]*\])*\s*(?:(?:[-+]|\?\?)?=(?![=>])|\+\+)|\.(?:push|add|set)\()/gi;
const TEXTS = /'[^'\n]*'|"[^"\n]*"|\/\/.*|(?<=`|\})[^`{}\n]*(?=`|\$\{)/g;

/** Throws ContractError. */
export function checkSharedVariables(options: ScenarioOptions<Groups, any>): void {
  const { setup, workload = {}, finalCheck, always = {}, atTheEnd = {} } = options;
  const changed = [setup, ...Object.values(workload), finalCheck].map(codeOf).flatMap((code) => {
    const names = [...code.matchAll(CHANGE)].map(([, name]) => name!);
    return names.filter((name) => isFree(name, code));
  });
  for (const [check, body] of [...Object.entries(always), ...Object.entries(atTheEnd)]) {
    const name = changed.find((each) => isFree(each, codeOf(body)));
    if (name === undefined) continue;
    throw new ContractError(
      `the check '${check}' reads \`${name}\`, which changes only inside the simulation: expected the check in \`finalCheck\`, or in a step`,
    );
  }
}

function codeOf(body: Function | undefined): string {
  return String(body ?? '').replaceAll(TEXTS, '');
}

/** Whether the code uses the variable, and does not seem to declare it. */
function isFree(name: string, code: string): boolean {
  const word = String.raw`(?<![\w$.])${name.replaceAll('$', '\\$')}(?![\w$:])`;
  const declarations = [
    String.raw`(?:const|let|var)\s[^=;]*${word}`,
    String.raw`${word}[^()]*\)\s*=>`,
    String.raw`${word}\s*=>`,
    String.raw`^[^(]*\([^)]*${word}`,
  ];
  return new RegExp(word).test(code) && !new RegExp(declarations.join('|')).test(code);
}
