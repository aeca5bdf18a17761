/** `sim-test.long.test.ts` runs vitest in this folder. The name of the file keeps it out of the other tests. */
import { defineConfig } from 'vitest/config';

export default defineConfig({ test: { include: ['*.spec.ts'] } });
