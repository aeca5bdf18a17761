/** HTTP/2 framing and HPACK, exported for the HTTP/2 implementation that simulated processes use. */
export * from './frames.ts';
export * from './hpack.ts';
