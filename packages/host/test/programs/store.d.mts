import type { AnyProgram } from '@barksim/sim-core';

export const BLOCK_BYTES: number;
export const store: AnyProgram;
