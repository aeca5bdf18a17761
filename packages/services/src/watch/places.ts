/** Formats a source location, such as `src/server.ts:12`, for use in a sentence or title. */

/** Returns ` (src/server.ts:12)`, or an empty string if the location is unknown. */
export function at(place: string | undefined): string {
  return place === undefined ? '' : ` (${place})`;
}

/** Returns ` in src/server.ts`, or an empty string. Titles omit line numbers so that they survive edits. */
export function inFile(place: string | undefined): string {
  return place === undefined ? '' : ` in ${place.replace(/:\d+$/, '').replace(/^.*node_modules\//, '')}`;
}
