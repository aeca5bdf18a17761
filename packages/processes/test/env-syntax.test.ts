import { expect, it } from 'vitest';
import { possibleVariables } from '../src/env-syntax.ts';

it.each([
  ['KEY: after-a-colon', 'after-a-colon'],
  ['OTHER: colon\nKEY=next-line', 'next-line'],
  ['\uFEFFKEY=after-a-mark\rOTHER=1', 'after-a-mark'],
  ['KEY="with\\"quote"', 'with\\"quote'],
  ['KEY=with#hash # comment', 'with#hash'],
  ['KEY=with\\$dollar', 'with$dollar'],
  ['KEY=with$dollar', 'with$dollar'],
  ['A=ab\nKEY=$A-${B}\nB=cd', 'ab-cd'],
  ['A=ab\nKEY=${NONE:-${A}-default}${A:+!}', 'ab-default!'],
  ['KEY=${SHARED}-own', 'shared-own'],
  ['A=a$&b\nKEY=x${A}', 'xa$&b'],
  ['A=a${KEY}\nKEY=k${A}', 'ka'],
])('the line %j can be parsed as the value %j', (text, value) => {
  expect(possibleVariables([text], ['SHARED=shared'])).toContainEqual({ KEY: value });
});
