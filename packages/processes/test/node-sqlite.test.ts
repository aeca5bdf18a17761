/** What `node:sqlite` gained after Node.js 26.0. The `like-node` programs run there too, so they can't cover it. */
import { expect, it } from 'vitest';
import { runPrograms } from './support/run-programs.ts';

it('binds undefined, booleans and array buffers', async () => {
  const main = `
    const { Database } = process.getBuiltinModule('node:sqlite');
    const select = new Database(':memory:').prepare('select quote(?) as value');
    for (const value of [undefined, true, new ArrayBuffer(1)]) console.log(select.get(value).value);`;
  expect((await runPrograms({ main })).output['main']).toEqual(['NULL', '1', "X'00'"]);
});
