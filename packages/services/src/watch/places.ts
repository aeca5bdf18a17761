/** Formats a source location, such as `src/server.ts:12`, for use in a sentence or title. */

/** Returns ` (src/server.ts:12)`, or an empty string if the location is unknown. */
export function at(place: string | undefined): string {
  return place === undefined ? '' : ` (${place})`;
}

/** Returns ` in src/server.ts` for a finding's title, or ''. Omits the line so that edits don't change the title. */
export function inFile(place: string | undefined): string {
  return place === undefined ? '' : ` in ${place.replace(/:\d+$/, '').replace(/^.*node_modules\//, '')}`;
}
