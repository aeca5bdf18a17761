import fs from 'node:fs';

const inBase64: Record<string, string[]> = JSON.parse(
  fs.readFileSync(new URL('captures.json', import.meta.url), 'utf8'),
);

/** The bytes of real clients and servers for the same statements. The two take turns, and the client's first one is empty. */
export const CAPTURES = Object.fromEntries(
  Object.entries(inBase64).map(([name, turns]) => [name, ['', ...turns.map(atob)]]),
);
