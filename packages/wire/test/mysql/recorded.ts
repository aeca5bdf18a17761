import fs from 'node:fs';

const inBase64: Record<string, string[]> = JSON.parse(
  fs.readFileSync(new URL('recorded.json', import.meta.url), 'utf8'),
);

/** The bytes of real clients and servers for the same statements. The two take turns, and the client's first one is empty. */
export const RECORDED = Object.fromEntries(
  Object.entries(inBase64).map(([name, turns]) => [name, ['', ...turns.map(atob)]]),
);
