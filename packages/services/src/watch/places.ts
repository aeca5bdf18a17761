/** Puts a line of the user's code, such as `src/server.ts:12`, into a sentence or a title. */

/** Returns ` (src/server.ts:12)`, or nothing if no line of the program is known. */
export function at(place: string | undefined): string {
  return place === undefined ? '' : ` (${place})`;
}

/** Returns ` in src/server.ts`, or nothing. A title has no line number, so that an edit above that line keeps it. */
export function inFile(place: string | undefined): string {
  return place === undefined ? '' : ` in ${place.replace(/:\d+$/, '').replace(/^.*node_modules\//, '')}`;
}
