import { currentStack, findCallingPackage } from '../source-positions.ts';

export const USE_SUBSTITUTE = "use nodeProcess's `substitutes` option to replace the module that needs it";

/** `what` describes the refused operation. `call` adds the name of the calling package, if any. */
type OnRefusal = (what: string, call: string) => void;

let onRefusal: OnRefusal | undefined;

/** Sets the listener to notify whenever a program uses something that barksim doesn't simulate. */
export function watchRefusals(listener: OnRefusal): void {
  onRefusal = listener;
}

/** Adds a `barksim refused …` line to the output. Returns the calling package and a description of the call. */
export function reportRefusal(what: string): { readonly caller: string | undefined; readonly call: string } {
  const caller = findCallingPackage(currentStack());
  const call = caller === undefined ? what : `${what}, called by the package ${caller}`;
  onRefusal?.(what, call);
  return { caller, call };
}

/**
 * Returns a replacement for an unsupported function or class, which throws when it is used. `what` is a noun phrase
 * that completes "barksim refused …", and `advice` says what to do instead.
 */
export function notSimulated(what: string, advice = USE_SUBSTITUTE): () => never {
  // Not an arrow function, so that `new` throws this error too.
  return function refuse(): never {
    // Report the call first, because the program might catch the error.
    const { caller, call } = reportRefusal(what);
    const orSubstitute =
      caller === undefined || advice.includes('`substitutes`')
        ? ''
        : `, or replace ${caller} using nodeProcess's \`substitutes\` option`;
    throw new Error(`${call}: not available in a simulated process; ${advice}${orSubstitute}`);
  };
}

/** Like `notSimulated`, but for an object, which throws if you read one of its properties or call it. */
export function notSimulatedObject(what: string, advice?: string): object {
  const refuse = notSimulated(what, advice);
  // Don't throw on `then`, because `await` reads it from every value.
  return new Proxy(refuse, {
    get: (_refuse, key) => (typeof key === 'symbol' || key === 'then' ? undefined : refuse()),
  });
}
