/** Types of the Kafka protocol. Each reads a value from a request and writes one to a response. */

/** The broker closes the connection. */
export class MalformedRequest extends Error {}

export class Reader {
  readonly #bytes: Buffer;
  #position = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  take(length: number): Buffer {
    if (this.#position + length > this.#bytes.length) throw new MalformedRequest();
    this.#position += length;
    return this.#bytes.subarray(this.#position - length, this.#position);
  }
}

export interface Codec<Value> {
  read(reader: Reader): Value;
  write(value: Value, parts: Buffer[]): void;
}

function integer(byteCount: number): Codec<number> {
  return {
    read: (reader) => reader.take(byteCount).readIntBE(0, byteCount),
    write(value, parts) {
      const bytes = Buffer.alloc(byteCount);
      bytes.writeIntBE(value, 0, byteCount);
      parts.push(bytes);
    },
  };
}

export const int8 = integer(1);
export const int16 = integer(2);
export const int32 = integer(4);

/** Offsets, times and producer ids are much less than 2^53. */
export const int64: Codec<number> = {
  read: (reader) => Number(reader.take(8).readBigInt64BE()),
  write(value, parts) {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64BE(BigInt(value));
    parts.push(bytes);
  },
};

export const boolean: Codec<boolean> = {
  read: (reader) => int8.read(reader) !== 0,
  write: (value, parts) => int8.write(Number(value), parts),
};

export const nullableText: Codec<string | null> = {
  read(reader) {
    const length = int16.read(reader);
    return length === -1 ? null : reader.take(length).toString();
  },
  write(value, parts) {
    const bytes = Buffer.from(value ?? '');
    int16.write(value === null ? -1 : bytes.length, parts);
    parts.push(bytes);
  },
};
export const text = nullableText as Codec<string>;

export const bytes: Codec<Buffer> = {
  read: (reader) => reader.take(Math.max(int32.read(reader), 0)),
  write(value, parts) {
    int32.write(value.length, parts);
    parts.push(value);
  },
};

export function nullableArray<Item>(item: Codec<Item>): Codec<readonly Item[] | null> {
  return {
    read(reader) {
      const length = int32.read(reader);
      return length === -1 ? null : Array.from({ length }, () => item.read(reader));
    },
    write(value, parts) {
      int32.write(value?.length ?? -1, parts);
      for (const each of value ?? []) item.write(each, parts);
    },
  };
}
export const array = nullableArray as <Item>(item: Codec<Item>) => Codec<readonly Item[]>;

type Fields = Readonly<Record<string, Codec<any>>>;
export type ValueOf<Type> = Type extends Codec<infer Value> ? Value : never;
type Struct<Types extends Fields> = { readonly [Name in keyof Types]: ValueOf<Types[Name]> };

/** The fields are in the order of the protocol. */
export function struct<Types extends Fields>(fields: Types): Codec<Struct<Types>> {
  return {
    read: (reader) =>
      Object.fromEntries(Object.entries(fields).map(([name, type]) => [name, type.read(reader)])) as Struct<Types>,
    write(value, parts) {
      for (const [name, type] of Object.entries(fields)) type.write(value[name], parts);
    },
  };
}

/** What most requests and responses contain: data for partitions, by topic. */
export function byTopic<Types extends Fields>(fields: Types) {
  return array(struct({ topic: text, partitions: array(struct({ partition: int32, ...fields })) }));
}
