/** vitest treats the linked barksim as an installed one. Otherwise it would compile the bundle, and slow it down. */
export default { test: { server: { deps: { external: [/\/barksim\/bundle\//] } } } };
