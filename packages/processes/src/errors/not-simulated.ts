import { currentStack, findCallingPackage } from '../source-positions.ts';

export const USE_SUBSTITUTE = 'replace the module that needs it, with the option `substitutes` of nodeProcess';

/** `call` is `what`, with the package that has called it. */
type OnRefusal = (what: string, call: string) => void;

let onRefusal: OnRefusal | undefined;

/** Sets the function that learns of each refused call. */
export function watchRefusals(listener: OnRefusal): void {
  onRefusal = listener;
}

/** Adds the line `barksim refused …` to the output. Returns the calling package, and `what` with its name. */
export function reportRefusal(what: string): { readonly caller: string | undefined; readonly call: string } {
  const caller = findCallingPackage(currentStack());
  const call = caller === undefined ? what : `${what}, called by the package ${caller}`;
  onRefusal?.(what, call);
  return { caller, call };
}

/**
 * Returns a function or class that says that a simulated process cannot do this. `what` names the call, and `wayOut` says
 * what to do.
 */
export function notSimulated(what: string, wayOut = USE_SUBSTITUTE): () => never {
  // Not an arrow function, so that `new` throws this error too.
  return function refuse(): never {
    // The program may catch the error.
    const { caller, call } = reportRefusal(what);
    const orSubstitute =
      caller === undefined || wayOut.includes('`substitutes`')
        ? ''
        : `, or replace ${caller} with the option \`substitutes\` of nodeProcess`;
    throw new Error(`${call}: not available in a simulated process; ${wayOut}${orSubstitute}`);
  };
}

/** Like `notSimulated`, for an object: reading a member throws. So does a call, in case it stands for a function. */
export function notSimulatedObject(what: string, wayOut?: string): object {
  const refuse = notSimulated(what, wayOut);
  // `await` looks for `then`.
  return new Proxy(refuse, {
    get: (_refuse, key) => (typeof key === 'symbol' || key === 'then' ? undefined : refuse()),
  });
}
