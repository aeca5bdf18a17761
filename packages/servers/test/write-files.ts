import fs from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../../testing/test-kit.ts';

/** Writes files into a new folder, and returns it. */
export function writeFiles(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder('files-');
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
  return folder;
}
