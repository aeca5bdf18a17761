/** Attributes: named texts that clients store with a file or a directory. BarkFS does not interpret them. */

/** In a change, an empty text removes the attribute. */
export type Attributes = Readonly<Record<string, string>>;

/** The limit for all names and texts of one entry, in UTF-16 code units. */
export const MAX_ATTRIBUTES_LENGTH = 4_096;

/** The field is missing in an entry that never had attributes. */
export interface WithAttributes {
  readonly attributes?: Attributes;
}

/** Returns the attributes after a change, or undefined if they are too long. */
export function changeAttributes(old: Attributes | undefined, changes: Attributes): Attributes | undefined {
  const kept = Object.entries({ ...old, ...changes }).filter(([, text]) => text !== '');
  const length = kept.reduce((sum, [name, text]) => sum + name.length + text.length, 0);
  return length > MAX_ATTRIBUTES_LENGTH ? undefined : Object.fromEntries(kept);
}

/** Returns `target` with a copy of the attributes of `source`. */
export function withAttributesOf<Target extends object>(target: Target, source: object): Target {
  const { attributes } = source as WithAttributes;
  return attributes === undefined ? target : { ...target, attributes: { ...attributes } };
}
