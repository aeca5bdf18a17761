/** Returns the bytes of an array or a buffer, without copying them. */
export function bytesOf(data: ArrayBufferView | ArrayBufferLike): Buffer {
  return ArrayBuffer.isView(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength) : Buffer.from(data);
}

/** Applies the `encoding` option of an `fs` function to a file name. */
export function encodeName(name: string, encoding: BufferEncoding | 'buffer' | undefined): string | Buffer {
  const bytes = Buffer.from(name);
  return encoding === 'buffer' ? bytes : bytes.toString(encoding);
}
