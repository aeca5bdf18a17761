/** Characters that XML 1.0 does not allow, not even escaped: most control characters, and lone surrogates. */
const NOT_ALLOWED = /[^\t\n\r\u{20}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };

/** Escapes text for use in an XML or HTML element or quoted attribute. */
export function escapeMarkup(text: string): string {
  return text.replaceAll(NOT_ALLOWED, '\u{FFFD}').replaceAll(/[&<>"]/g, (character) => ENTITIES[character] as string);
}
