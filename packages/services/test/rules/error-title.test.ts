import { partsOfError } from '@barksim/processes';
import { expect, it } from 'vitest';
import { titleOfError } from '../../src/rules/error-title.ts';

it('describes an AggregateError with no message by its inner errors, even when it is a cause', () => {
  const errors = ['refused 10.0.0.2:80', 'unreachable'].map((text) => new Error(text));
  const cause = new AggregateError(errors);
  expect(titleOfError(cause, String)).toBe('AggregateError: refused *; unreachable');
  expect(titleOfError(new AggregateError(errors, 'no server'), String)).toBe('AggregateError: no server');
  expect(partsOfError(new Error('failed', { cause }), String).message).toBe('failed: refused 10.0.0.2:80; unreachable');
});
