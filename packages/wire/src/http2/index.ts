/** The frames and header fields of HTTP/2, for the model that processes use. */
export * from './frames.ts';
export * from './hpack.ts';
