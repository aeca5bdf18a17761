/** Attributes are named strings that clients attach to a file or directory. BarkFS doesn't interpret them. */

/** Attribute values by name. To remove an attribute, set it to the empty string. */
export type Attributes = Readonly<Record<string, string>>;

/** The maximum combined length of an entry's attribute names and values, in UTF-16 code units. */
export const MAX_ATTRIBUTES_LENGTH = 4_096;

/** `attributes` is absent if the entry has never had any. */
export interface WithAttributes {
  readonly attributes?: Attributes;
}

/** Returns the attributes after a change, or undefined if they are too long. */
export function changeAttributes(old: Attributes | undefined, changes: Attributes): Attributes | undefined {
  const kept = Object.entries({ ...old, ...changes }).filter(([, text]) => text !== '');
  const length = kept.reduce((sum, [name, text]) => sum + name.length + text.length, 0);
  return length > MAX_ATTRIBUTES_LENGTH ? undefined : Object.fromEntries(kept);
}

/** Returns `target` with a copy of `source`'s attributes added. */
export function withAttributesOf<Target extends object>(target: Target, source: object): Target {
  const { attributes } = source as WithAttributes;
  return attributes === undefined ? target : { ...target, attributes: { ...attributes } };
}
