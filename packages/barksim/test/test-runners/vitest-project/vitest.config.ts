/** `sim-test.long.test.ts` runs Vitest in this folder. The `.spec.ts` suffix keeps it out of the main test run. */
import { defineConfig } from 'vitest/config';

export default defineConfig({ test: { include: ['*.spec.ts'] } });
