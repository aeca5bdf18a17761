/** Creates and reads the temporary projects that tests use. */
import fs from 'node:fs';
import path from 'node:path';
import { temporaryFolder, workingDirectory } from '../../../../testing/test-kit.ts';
import { readPackage, type Package } from '../../src/repository/packages.ts';

/** Writes files, keyed by relative path, to a new folder and returns its path. Objects are written as JSON. */
export function projectWith(files: Readonly<Record<string, string | object>> = {}): string {
  const folder = temporaryFolder('a project ');
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  }
  return folder;
}

/** Creates a package. Each of `files` is either the path of an empty file or a map from paths to contents. */
export function packageWith(manifest: object, ...files: (string | Record<string, string | object>)[]): Package {
  const contents = files.map((file) => (typeof file === 'string' ? { [file]: '' } : file));
  return readPackage(projectWith(Object.assign({ 'package.json': manifest }, ...contents)));
}

/** Returns the absolute path of a file in the test's project. */
export function at(file: string): string {
  return path.join(workingDirectory(), file);
}

export function read(file: string): string {
  return fs.readFileSync(at(file), 'utf8');
}

export function installVitest(): void {
  fs.mkdirSync(at('node_modules/.bin'), { recursive: true });
  fs.symlinkSync(fs.realpathSync('../../node_modules/vitest'), at('node_modules/vitest'));
  fs.symlinkSync('../vitest/vitest.mjs', at('node_modules/.bin/vitest'));
}
