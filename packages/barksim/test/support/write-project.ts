/** Writes the files of a user's project. */
import fs from 'node:fs';
import path from 'node:path';
import { workingDirectory } from './spawn-barksim.ts';

/** Takes texts by relative path. An object becomes JSON. */
export function writeProject(files: Readonly<Record<string, string | object>>): void {
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(workingDirectory(), name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  }
}
