/**
 * Returns the same integer, in the form that V8 handles fastest. Floating-point arithmetic may return a boxed number
 * even for 3. A field that has once held such a number stays boxed in all objects of its shape, and code that reads it
 * computes with floats.
 */
export function asSmallInteger(integer: number): number {
  return (integer | 0) === integer ? integer | 0 : integer;
}
