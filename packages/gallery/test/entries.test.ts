import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';

const at = (file: string): string => path.join(import.meta.dirname, '..', file);
const read = (file: string): string => fs.readFileSync(at(file), 'utf8');

// `barksim gallery --check` runs the entries.
describe.each(fs.readdirSync(at('entries')))('%s', (id) => {
  it('pins the same package versions that this repository tests', () => {
    const { devDependencies } = JSON.parse(read(`entries/${id}/package.json`));
    expect(JSON.parse(read('package.json'))).toMatchObject({ devDependencies });
    expect(devDependencies[JSON.parse(read(`entries/${id}/entry.json`)).package]).toMatch(/^\d+\.\d+\.\d+$/);
  });

  it('has a page that is listed in the index and shows the saved failure', () => {
    expect(read('../../docs/gallery/README.md')).toContain(`(defects/${id}.md)`);
    const page = read(`../../docs/gallery/defects/${id}.md`);
    for (const { text } of JSON.parse(read(`entries/${id}/failure.json`)).story.lines) expect(page).toContain(text);
  });
});

it('the README gives the correct number of remaining gallery entries', () => {
  const readme = read('../../README.md');
  const others = fs.readdirSync(at('entries')).filter((id) => !readme.includes(`(docs/gallery/defects/${id}.md)`));
  expect(readme).toContain(`[The gallery](docs/gallery/README.md) has ${others.length} more.`);
});
