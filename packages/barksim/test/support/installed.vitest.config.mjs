/** Makes Vitest treat the linked barksim as installed. Otherwise it would transform the bundle and slow it down. */
export default { test: { server: { deps: { external: [/\/barksim\/bundle\//] } } } };
