/** Reports the variables and files that a service couldn't find, and how to supply each one. */
import fs from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { readPackage, readSources, withSiblings } from '../repository/packages.ts';
import { listVariablesInCode } from '../repository/settings.ts';
import type { Draft } from './draft.ts';
import type { DryRun } from './dry-run.ts';
import { mainDatabaseOf } from './find-servers.ts';
import { sampleValue } from './sample-values.ts';

const VARIABLE_NAME = /^(?!ERR_|\w*_ERROR$)(?:\w+_\w+|PORT|HOST|SECRET)$/;
/** Matches a line of command output quoted in a barksim error. */
const QUOTED_LINE = /^ {2}\| .*/gm;
const MAX_SAMPLE_LENGTH = 80;
/** Matches the package folder at the start of a path, as a simulated process sees it. */
const PACKAGE_FOLDER = /^(?:(?:file:\/\/)?\/app|\.)\//;

/** Returns to-dos for missing or suspect variables. `template` is the env file that the user should edit. */
export function describeMissedVariables({ env, servers, service }: Draft, dryRun: DryRun, template: string): string[] {
  const { unset } = dryRun;
  const named = listNamedVariables(dryRun, service.directory, [...Object.keys(env), ...unset]);
  const lineOf = (name: string): string => {
    const sample = sampleValue(name, env, mainDatabaseOf(servers)?.kind);
    // Show a placeholder instead of a long value. The next `init` will fill it in.
    return `${name}=${sample.length > MAX_SAMPLE_LENGTH ? '<made up>' : sample}`;
  };
  const lines = named.filter((name) => !env[name]).map(lineOf);
  const refused = named.filter((name) => env[name]);
  const others = unset.filter((name) => !named.includes(name) && !env[name]);
  return [
    lines.length > 0 &&
      `The output mentions variables that have no value. Set them in ${template}, for example:\n${lines.join('\n')}`,
    refused.length > 0 && `The output mentions ${refused.join(', ')}. Check each variable's value in ${template}.`,
    others.length > 0 &&
      `The service read these unset variables: ${others.join(', ')}. Set any that it needs in ${template}.`,
  ].filter((todo) => todo !== false);
}

/**
 * Reports environment variables that the service uses but a user-edited scenario doesn't set. Variable reads aren't
 * tracked in such a scenario, so this searches the service's source code and output.
 */
export function describeOmittedVariables(dryRun: DryRun, directory: string, scenario: string): string[] {
  const names = new Set([...listNamedVariables(dryRun, directory, []), ...listVariablesInCode(directory)]);
  const omitted = [...names].filter((name) => !scenario.split(/\W+/).includes(name)).join(', ');
  return omitted ? [`Your code uses ${omitted}. Add any that the service needs to the scenario's \`env\`.`] : [];
}

/**
 * Finds environment variable names in the service's output. Some validation libraries read from a copy of
 * `process.env`, which we can't track, but their error messages name the missing variables.
 */
function listNamedVariables({ output, report }: DryRun, directory: string, known: readonly string[]): string[] {
  const wordsIn = (texts: readonly string[]): Set<string> => new Set(texts.join('\n').match(/\b[A-Z][A-Z\d_]+\b/g));
  const printed = report === undefined ? output.flatMap((text) => text.match(QUOTED_LINE) ?? []) : output;
  const sources = withSiblings(readPackage(directory)).flatMap((each) => readSources(each.directory));
  const inCode = wordsIn(sources.filter((text) => /env/i.test(text)));
  const isVariable = (word: string): boolean => known.includes(word) || (inCode.has(word) && VARIABLE_NAME.test(word));
  return [...wordsIn(printed.map(stripVTControlCharacters))].filter(isVariable);
}

/** Returns a to-do for each file that the service tried to open and that doesn't exist in the project. */
export function describeMissedFiles({ output, missingFiles }: DryRun, directory: string): string[] {
  const named = Array.from(output.join('\n').matchAll(/ENOENT: [\w ]+, \w+ '([^']+)'/g), ([, file]) => file!);
  const files = new Set([...named, ...missingFiles].map((file) => file.replace(PACKAGE_FOLDER, '')));
  const absent = [...files].filter((file) => !fs.existsSync(path.join(directory, file)));
  return absent.map((file) => {
    const edit = file.startsWith('/')
      ? 'Configure the service to use a path inside your project'
      : 'Commit a test version of it, or a .gitkeep if only the folder needs to exist';
    return `The service didn't find ${file}. ${edit}.`;
  });
}
