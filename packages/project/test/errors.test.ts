import { expect, it } from 'vitest';
import { asHarnessError, HarnessError, ignoreTimeout, InterruptedError } from '../src/harness-error.ts';
import { unknownName, UsageError } from '../src/usage-error.ts';

const named = (name: string): Error => Object.assign(new Error('failed'), { name });

it.each([new UsageError(), new InterruptedError(), named('ScenarioError'), named('DivergenceError')])(
  'asHarnessError rethrows %s unchanged',
  (error) => expect(Promise.reject(error).catch(asHarnessError('cannot run'))).rejects.toBe(error),
);

it.each([new TypeError(), 'text', { name: 'ScenarioError' }])('asHarnessError wraps %s', async (cause) => {
  const wrapped = Promise.reject(cause).catch(asHarnessError('cannot run', { seed: '7' }));
  await expect(wrapped).rejects.toBeInstanceOf(HarnessError);
  await expect(wrapped).rejects.toMatchObject({ message: 'cannot run', cause, result: { seed: '7' } });
});

it('ignoreTimeout ignores only timeouts', () => {
  expect(ignoreTimeout(named('SeedTimeoutError'))).toBeUndefined();
  expect(() => ignoreTimeout(named('TypeError'))).toThrow('failed');
});

it.each([
  ['crsh', 'see the list', 'unknown fault "crsh"; did you mean crash?'],
  ['flood', 'see the list', 'unknown fault "flood"; see the list'],
  ['flood', undefined, 'unknown fault "flood": expected one of crash, pause'],
])('the unknown name %s with the remedy %s gets the best hint', (typed, remedy, message) => {
  expect(unknownName('fault', typed, ['crash', 'pause'], remedy).message).toBe(message);
});
