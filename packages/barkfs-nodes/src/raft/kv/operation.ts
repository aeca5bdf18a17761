/**
 * The key-value store's operations, as they appear in messages, logs and histories.
 *
 * | operation                            | effect                              | result                    |
 * |--------------------------------------|-------------------------------------|---------------------------|
 * | `{ f: 'put', key, value }`           | sets the value                      | null                      |
 * | `{ f: 'get', key }`                  | none                                | the value, or null        |
 * | `{ f: 'cas', key, expected, value }` | sets the value if it was `expected` | whether the value was set |
 *
 * Each operation also carries a `session` and a `sequence` number (dissertation 6.3). Keys are non-negative integers.
 * No two operations write the same value.
 */
export interface KeyValuePut {
  readonly f: 'put';
  readonly key: number;
  readonly value: number;
  readonly session: number;
  readonly sequence: number;
}

export interface KeyValueGet {
  readonly f: 'get';
  readonly key: number;
  readonly session: number;
  readonly sequence: number;
}

export interface KeyValueCas {
  readonly f: 'cas';
  readonly key: number;
  readonly expected: number | null;
  readonly value: number;
  readonly session: number;
  readonly sequence: number;
}

export type KeyValueCommand = KeyValuePut | KeyValueGet | KeyValueCas;

/** The value or null (`get`), null (`put`), or whether the value was replaced (`cas`). */
export type KeyValueResult = number | boolean | null;
