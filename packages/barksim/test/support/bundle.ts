/** Bundles the command line before the tests, because `tsc -b` alone leaves an older bundle in place. */
import { build } from 'rolldown';
import { code, commonJs, page } from '../../rolldown.config.ts';

export default async function bundle(): Promise<void> {
  await build(code);
  for (const program of [...page, ...commonJs]) await build(program);
}
