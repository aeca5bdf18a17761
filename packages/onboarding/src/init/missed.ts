/** Lists the variables and files that a service has missed, each with the edit that supplies it. */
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
/** A command's output, as an error of barksim quotes it. */
const QUOTED_LINE = /^ {2}\| .*/gm;
const MAX_SAMPLE_LENGTH = 80;
/** Starts the path of a file in the service's package, as a simulated process sees it. */
const PACKAGE_FOLDER = /^(?:(?:file:\/\/)?\/app|\.)\//;

/** `template` is the file from which the next `init` takes the variables. */
export function describeMissedVariables({ env, servers, service }: Draft, dryRun: DryRun, template: string): string[] {
  const { unset } = dryRun;
  const named = listNamedVariables(dryRun, service.directory, [...Object.keys(env), ...unset]);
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

/** An edited scenario runs without the observer, so only the sources say what its service reads. */
export function describeOmittedVariables(dryRun: DryRun, directory: string, scenario: string): string[] {
  const names = new Set([...listNamedVariables(dryRun, directory, []), ...listVariablesInCode(directory)]);
  const omitted = [...names].filter((name) => !scenario.split(/\W+/).includes(name)).join(', ');
  return omitted ? [`Your code uses ${omitted}. Set those that the service lacks in the scenario's \`env\`.`] : [];
}

/** The observer doesn't see a validator that reads a copy of `process.env`, but its error names the variable. */
function listNamedVariables({ output, report }: DryRun, directory: string, known: readonly string[]): string[] {
  const wordsIn = (texts: readonly string[]): Set<string> => new Set(texts.join('\n').match(/\b[A-Z][A-Z\d_]+\b/g));
  const printed = report === undefined ? output.flatMap((text) => text.match(QUOTED_LINE) ?? []) : output;
  const sources = withSiblings(readPackage(directory)).flatMap((each) => readSources(each.directory));
  const inCode = wordsIn(sources.filter((text) => /env/i.test(text)));
  const isVariable = (word: string): boolean => known.includes(word) || (inCode.has(word) && VARIABLE_NAME.test(word));
  return [...wordsIn(printed.map(stripVTControlCharacters))].filter(isVariable);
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
