import fs from 'node:fs';

const inBase64: Record<string, string[]> = JSON.parse(
  fs.readFileSync(new URL('captures.json', import.meta.url), 'utf8'),
);

/** Traffic from real clients and servers running the same SQL. Turns alternate, starting with an empty client turn. */
export const CAPTURES = Object.fromEntries(
  Object.entries(inBase64).map(([name, turns]) => [name, ['', ...turns.map(atob)]]),
);
