/** Character codes for JSON punctuation. `OPEN_MAP` is `{` and `OPEN_VECTOR` is `[`. */
export const NEWLINE = 0x0a;
export const QUOTE = 0x22;
export const OPEN_VECTOR = 0x5b;
export const BACKSLASH = 0x5c;
export const CLOSE_VECTOR = 0x5d;
export const OPEN_MAP = 0x7b;
export const CLOSE_MAP = 0x7d;
