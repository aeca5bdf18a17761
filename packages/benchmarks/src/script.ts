/** The input and output that the scripts of this package have in common. */
import { readFileSync, writeFileSync } from 'node:fs';

/** Replaces the text between `<!-- section: begin -->` and `<!-- section: end -->`. */
export function writeSection(page: URL, section: string, text: string): void {
  const [begin, end] = [`<!-- ${section}: begin -->`, `<!-- ${section}: end -->`];
  const before = readFileSync(page, 'utf8');
  const [from, to] = [before.indexOf(begin), before.indexOf(end)];
  if (from < 0 || to < from) throw new Error(`${page.pathname}: expected the markers ${begin} and ${end}`);
  writeFileSync(page, `${before.slice(0, from + begin.length)}\n\n${text}\n\n${before.slice(to)}`);
}

/** Prints a table. With `--write`, also updates its section of the page. */
export function publish(page: URL, section: string, table: string): void {
  console.log(table);
  if (process.argv.includes('--write')) writeSection(page, section, table);
}

/** Returns the lines of a table. */
export function markdown(head: readonly string[], body: readonly (readonly string[])[]): string[] {
  return [head, head.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |`);
}

/** Ends the script because of invalid arguments. */
export function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

/** Returns the value of an option that is a count. Ends the script if it is invalid. */
export function parseCount(option: string, typed: string, least = 1): number {
  if (!/^\d{1,8}$/.test(typed) || Number(typed) < least)
    refuse(`invalid --${option} "${typed}": expected an integer from ${least} to 99999999`);
  return Number(typed);
}
