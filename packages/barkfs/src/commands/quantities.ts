/** Parses and formats numbers and sizes for the command line. */
import { SetupError } from 'barksim/host';

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB'];

export function formatBytes(bytes: number): string {
  const power = Math.max(
    0,
    UNITS.findLastIndex((_, each) => bytes >= 1_000 ** each),
  );
  return `${(bytes / 1_000 ** power).toFixed(power === 0 ? 0 : 1)} ${UNITS[power]}`;
}

export function parseBytes(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?) ?([a-z]+)$/i.exec(text) ?? [];
  const power = UNITS.findIndex((known) => known.toLowerCase() === unit?.toLowerCase());
  if (power < 0) throw new SetupError(`invalid size "${text}": expected something like 500kB, 10MB or 2GB`);
  return Math.round(Number(number) * 1_000 ** power);
}

/** Returns a parser for an option that takes an integer from 1 to `maximum`. */
export function integerUpTo(maximum: number, option: string): (value: unknown) => number {
  return (value) => {
    if (Number.isInteger(value) && (value as number) >= 1 && (value as number) <= maximum) return value as number;
    throw new SetupError(`invalid --${option} "${value}": expected an integer from 1 to ${maximum}`);
  };
}
