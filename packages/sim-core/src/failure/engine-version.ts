/** Inserted by the bundler. See `engineVersion` in barksim's `rolldown.config.ts`. */
declare const BARKSIM_ENGINE: string | undefined;

/** A hash of the code in barksim that decides how a seed runs. A saved run is only exact on the same version. */
export const ENGINE_VERSION: string = typeof BARKSIM_ENGINE === 'undefined' ? 'unbundled' : BARKSIM_ENGINE;
