/**
 * Returns the same integer as a V8 small integer (Smi), if it fits. Floating-point arithmetic can yield a heap number
 * even for 3, and storing one in a field slows that field down for all objects of the same shape.
 */
export function asSmallInteger(integer: number): number {
  return (integer | 0) === integer ? integer | 0 : integer;
}
