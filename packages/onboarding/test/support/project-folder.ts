/** The folder of a user's project. */
import fs from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../../../test-kit.ts';

/** Writes texts by relative path into a new folder, and returns it. An object becomes JSON. */
export function projectWith(files: Readonly<Record<string, string | object>> = {}): string {
  const folder = temporaryFolder('a project ');
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  }
  return folder;
}
