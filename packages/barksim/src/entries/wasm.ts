/** WebAssembly modules as nodes. Experimental. */
export * from '@barksim/processes/wasm';
