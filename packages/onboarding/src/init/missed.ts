/** Lists the variables and files that a service has missed, each with the edit that supplies it. */
import fs from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Draft } from './draft.ts';
import type { DryRun } from './dry-run.ts';
import { mainDatabaseOf } from './find-servers.ts';
import { sampleValue } from './sample-values.ts';

const VARIABLE_NAME =
  /^(?!ERR_|\w*_ERROR$|FST_|E_|SQLITE_|MODULE_|BARKSIM_|PRISMA_|NEXT_(?!PUBLIC)|NODE_(?!ENV))(?:\w+_\w+|PORT|HOST|SECRET)$/;
const MAX_SAMPLE_LENGTH = 80;
/** Starts the path of a file in the service's package, as a simulated process sees it. */
const PACKAGE_FOLDER = /^(?:(?:file:\/\/)?\/app|\.)\//;

/** `template` is the file from which the next `init` takes the variables. */
export function describeMissedVariables(
  { env, servers }: Draft,
  { output, unset }: DryRun,
  template: string,
): string[] {
  // The observer doesn't see a validator that reads a copy of `process.env`.
  const words = new Set(stripVTControlCharacters(output.join('\n')).match(/\b[A-Z][A-Z\d_]+\b/g));
  const named = [...words].filter((word) => word in env || unset.includes(word) || VARIABLE_NAME.test(word));
  const lineOf = (name: string): string => {
    const sample = sampleValue(name, env, mainDatabaseOf(servers)?.kind);
    // The next `init` fills in a placeholder.
    return `${name}=${sample.length > MAX_SAMPLE_LENGTH ? '<made up>' : sample}`;
  };
  const lines = named.filter((name) => !env[name]).map(lineOf);
  const refused = named.filter((name) => env[name]);
  const others = unset.filter((name) => !named.includes(name) && !env[name]);
  return [
    lines.length > 0 &&
      `The output names variables that have no value. Set them in ${template}, for example:\n${lines.join('\n')}`,
    refused.length > 0 && `The output names ${refused.join(', ')}. If a value is wrong, set it in ${template}.`,
    others.length > 0 &&
      `The service read ${others.join(', ')}, and found no value. Set those that it needs in ${template}.`,
  ].filter((point) => point !== false);
}

/** Leaves out the files that the package in `directory` has. Those are hidden, and the run reports them itself. */
export function describeMissedFiles({ output, missingFiles }: DryRun, directory: string): string[] {
  const named = Array.from(output.join('\n').matchAll(/ENOENT: [\w ]+, \w+ '([^']+)'/g), ([, file]) => file!);
  const files = new Set([...named, ...missingFiles].map((file) => file.replace(PACKAGE_FOLDER, '')));
  const absent = [...files].filter((file) => !fs.existsSync(path.join(directory, file)));
  return absent.map((file) => {
    const edit = file.startsWith('/')
      ? 'Set the variable for that path to one in your project'
      : 'Commit a version for tests, or a .gitkeep if only its folder has to exist';
    return `The service didn't find ${file}. ${edit}.`;
  });
}
