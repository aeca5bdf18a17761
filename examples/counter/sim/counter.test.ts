import { simTest } from 'barksim/vitest';
import counter from './counter.sim.ts';

const property = 'results are unique';

simTest('every increment gets its own value', counter, { seeds: 20 });
simTest('a value is lost if it is not on disk', counter, { bug: 'no-fsync', violates: property, seeds: 300 });
simTest('a leader must ask for the latest value', counter, { bug: 'ignores-votes', violates: property, seeds: 300 });
