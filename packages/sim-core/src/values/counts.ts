/** Formats counts for display. */

/** Rounds a number and adds thousands separators, as in `1,234,567`. */
export function grouped(value: number): string {
  return String(Math.round(value)).replaceAll(/\B(?=(\d{3})+$)/g, ',');
}

/**
 * Formats a count with a singular or plural noun.
 *
 * @example
 * import { counted } from 'barksim/protocols';
 *
 * counted(2, 'replica'); // '2 replicas'
 */
export function counted(count: number, noun: string): string {
  return `${grouped(count)} ${noun}${count === 1 ? '' : 's'}`;
}
