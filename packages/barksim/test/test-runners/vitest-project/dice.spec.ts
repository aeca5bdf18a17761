import { simTest } from '../../../src/entries/vitest.ts';
import { dice } from '../../support/dice.ts';

const failures = process.env['FAILURES'] as string;
const shrink = { maxEvents: 20 };

simTest('the die is fair', dice(), { seeds: 30, mustCover: ['dice/six'] });
simTest('a loaded die is found', dice(), { bug: 'loaded', violates: 'dice/fair' });
simTest('shows a loaded die (on purpose)', dice(), { bug: 'loaded', failures, shrink });
simTest.skip('is skipped', dice(), { bug: 'loaded', failures });
simTest(
  'shows where a handler throws',
  dice({
    onRoll() {
      throw new TypeError('no die');
    },
  }),
  { failures, shrink },
);
