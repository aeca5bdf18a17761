import vm from 'node:vm';
import { expect, it } from 'vitest';
import { cacheBcryptRounds, RUN_ROUNDS, runRounds } from '../src/loader/bcrypt-rounds.ts';

it.for([
  'for (; i < rounds; ) {\n i = i + 1;\n key(b, P, S);\n key(salt, P, S);\n if (isLate()) break;\n}',
  'for(;i<rounds&&(i+=1,key(b,P,S),key(salt,P,S),!isLate()););',
  'for(; i < rounds && (i = i + 1, key(b, P, S), key(salt, P, S), !isLate()););',
  'for(;i<rounds;)if(i=i+1,key(b,P,S),key(salt,P,S),isLate())break;',
])('bcryptjs rounds run once per password and salt, and produce the same result: %j', (loop) => {
  const code = `'Illegal number of rounds (4-31)'; while (i < rounds) ${loop}`;
  const hash = (text: string, password: number) => {
    const seen = { P: Int32Array.of(1), S: Int32Array.of(2), expansions: 0, clockReads: 0 };
    const key = ([byte]: number[], P: Int32Array, S: Int32Array): void => {
      seen.expansions += 1;
      [P[0], S[0]] = [S[0]!, 31 * P[0]! + byte!];
    };
    const isLate = (): boolean => (seen.clockReads += 1) % 5 === 0;
    vm.runInNewContext(text, {
      ...seen,
      i: 0,
      rounds: 16,
      b: [password],
      salt: [loop.length],
      key,
      isLate,
      [RUN_ROUNDS]: runRounds,
    });
    return seen;
  };
  const cached = cacheBcryptRounds(code);
  expect([hash(cached, 1), hash(cached, 2), hash(cached, 1)]).toEqual([
    hash(code, 1),
    hash(code, 2),
    { ...hash(code, 1), expansions: 0 },
  ]);
});
