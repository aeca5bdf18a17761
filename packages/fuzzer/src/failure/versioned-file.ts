/** Reads and writes barksim's JSON files, which all carry a format name and version. */
import fs from 'node:fs';
import path from 'node:path';
import type { FormatVersion } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { writeAtomically } from './atomic-file.ts';
import { describeFileError } from './file-errors.ts';
import { makeDirectory } from './make-directory.ts';

export interface FileFormat extends FormatVersion {
  /** How error messages refer to the format, such as "a failure file". */
  readonly description: string;
  readonly schema: s.Schema;
}

/** Thrown when an input file is missing or invalid. The message is a single line. */
export class InputFileError extends Error {
  override readonly name = 'InputFileError';
}

/** Writes a file atomically, creating its directory if needed. */
export function writeWithDirectory(file: string, text: string, options?: { flush: boolean }): void {
  makeDirectory(path.dirname(file));
  writeAtomically(file, text, options);
}

/** Reads each file, and returns the contents by path. Reports the files that are unreadable or invalid, and goes on. */
export function readEach<Content>(
  files: readonly string[],
  read: (file: string) => Content,
  onProblem: (problem: string) => void,
): Map<string, Content> {
  const contents = new Map<string, Content>();
  for (const file of files) {
    try {
      contents.set(file, read(file));
    } catch (error) {
      onProblem(error instanceof InputFileError ? error.message : `cannot read ${file}: ${describeFileError(error)}`);
    }
  }
  return contents;
}

/** Returns the content without its format and version. Throws InputFileError if the file is missing or invalid. */
export function readVersionedFile(file: string, format: FileFormat): object {
  let text: string;
  try {
    text = fs.readFileSync(file, 'utf8');
  } catch (error) {
    throw new InputFileError(
      `cannot read ${file}: ${describeFileError(error)}; expected ${format.description} written by barksim`,
    );
  }
  let content: unknown;
  try {
    content = JSON.parse(text);
  } catch (error) {
    const problem =
      text.trim() === '' ? 'it is empty' : `it is not JSON (${(error as Error).message.replaceAll(/\s+/g, ' ')})`;
    throw new InputFileError(`${file} is not ${format.description}: ${problem}`);
  }
  const problem = envelopeProblem(content, format) ?? contentProblem(content, format.schema);
  if (problem !== undefined) throw new InputFileError(`${file} ${problem}`);
  const { format: _format, version: _version, ...fields } = content as { format: unknown; version: unknown };
  return fields;
}

function envelopeProblem(content: unknown, { name, version: newest, description }: FileFormat): string | undefined {
  if (typeof content !== 'object' || content === null || Array.isArray(content) || !('format' in content)) {
    return `is not ${description}: expected an object with "format": "${name}"`;
  }
  const { format } = content;
  const version = 'version' in content ? content.version : undefined;
  if (format !== name) {
    return `is not ${description}: its format is ${JSON.stringify(format)}; expected "${name}"`;
  }
  if (typeof version === 'number' && version > newest) {
    return `was written by a newer barksim: its version is ${version}; expected at most ${newest}`;
  }
  return contentProblem({ version }, s.fields({ version: s.integer(1) }));
}

function contentProblem(content: unknown, schema: s.Schema): string | undefined {
  const problem = s.findProblem(content, schema);
  return problem === undefined ? undefined : `is invalid: ${problem}`;
}
