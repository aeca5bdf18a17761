import { expect, it } from 'vitest';
import { describeUnknownSteps } from '../../src/output/remarks-text.ts';

it('lists an error of several steps once, after the rarer ones', () => {
  const steps = { pay: { errors: { reset: 2, typo: 3 } }, read: { errors: { reset: 2 } } };
  const [text] = describeUnknownSteps({ style: { strong: String }, width: 100 } as never, { steps } as never);
  expect(text!.split('\n').slice(1)).toEqual(['  pay: 3 × typo', '  2 steps: 4 × reset']);
});
