/** Detects a history file's format and model, then parses and checks it. */
import { MalformedHistory } from '../history/malformed-history.ts';
import {
  LIST_APPEND_LEVELS,
  type ConsistencyModel,
  type TransactionLevel,
} from '../transactions/consistency-models.ts';
import { ISOLATION_LEVELS, type IsolationLevel } from '../transactions/isolation-levels.ts';
import type { CheckReport, Judgment } from './check-report.ts';
import { HISTORY_FORMATS, recognizeFormat, type HistoryFormat } from './history-format.ts';
import {
  HISTORY_MODELS,
  isJepsenModel,
  isObjectModel,
  modelNamed,
  recognizeModel,
  type HistoryModel,
} from './history-model.ts';
import { judgeByJepsen } from './judge-by-jepsen.ts';
import { judgeObject } from './judge-object.ts';
import { judgeTransactions } from './judge-transactions.ts';
import { readHistoryFile, type HistoryFile } from './read-history-file.ts';

export interface CheckFileOptions {
  /** The file name to show in the report. */
  readonly file?: string;
  /** One of HISTORY_FORMATS. Detected automatically by default. */
  readonly format?: string;
  /** One of HISTORY_MODELS, a consistency model or an isolation level. Detected automatically by default. */
  readonly model?: string;
  /** Initial value of a register, counter or key. */
  readonly initial?: unknown;
  /** Maximum number of steps per search. Default: 10 million for linearizability, 1 million for other models. */
  readonly maxSteps?: number;
  /** Whether the `bank` model allows negative balances. */
  readonly allowsNegativeBalances?: boolean;
  /** Whether to report which weaker and stronger models hold. */
  readonly table?: boolean;
  /** The clock used to measure `wallMillis`. If omitted, `wallMillis` is 0. */
  readonly nowMillis?: () => number;
}

/** A parsed history file and the model to check it against. */
export interface PreparedHistory {
  readonly file: HistoryFile;
  readonly model: HistoryModel;
  /** The consistency model or isolation level that the user asked for. */
  readonly level: ConsistencyModel | TransactionLevel | IsolationLevel | undefined;
  readonly initial: unknown;
}

/**
 * Checks the contents of a history file. Throws MalformedHistory if the contents or options are invalid.
 *
 * @example
 * import fs from 'node:fs';
 * import { checkFile } from 'barksim/protocols';
 *
 * const report = checkFile(fs.readFileSync('history.edn', 'utf8'), { model: 'cas-register' });
 */
export function checkFile(text: string, options: CheckFileOptions = {}): CheckReport {
  const { file: name = '', nowMillis = (): number => 0 } = options;
  const prepared = prepareHistory(text, options);
  const startMillis = nowMillis();
  const { verdict, witness = [], explanation = '', steps = 0, notes = [], ...rest } = judge(prepared, options);
  const wallMillis = Math.round((nowMillis() - startMillis) * 1000) / 1000;
  const { file, model, level } = prepared;
  return {
    file: name,
    model: level === undefined ? model : `${model} (${level})`,
    format: file.format,
    operations: (file.transactions ?? file.operations ?? file.parsed).length,
    verdict,
    witness,
    explanation,
    steps,
    wallMillis,
    notes: [...file.notes, ...notes],
    ...rest,
  };
}

function judge(prepared: PreparedHistory, options: CheckFileOptions): Judgment {
  const { file, model } = prepared;
  if (isObjectModel(model)) return judgeObject(prepared, model, options);
  if (isJepsenModel(model)) return judgeByJepsen(file.parsed, model, options);
  return judgeTransactions(prepared, model, options);
}

export function prepareHistory(text: string, options: CheckFileOptions): PreparedHistory {
  const file = readHistoryFile(text, formatOf(text, options.format));
  const name = options.model ?? file.model;
  const level = name === undefined ? undefined : levelNamed(name);
  const named = name === undefined ? undefined : modelNamed(name);
  if (name !== undefined && named === undefined && level === undefined) {
    const expected = `one of ${[...HISTORY_MODELS, ...LIST_APPEND_LEVELS].join(', ')}`;
    throw new MalformedHistory(0, `unknown model "${name}"`, expected);
  }
  // A level doesn't replace the data type that the file declares.
  const dataType = named ?? modelNamed(file.model ?? '') ?? recognizeModel(file.parsed, file.format);
  const model = inFormat(dataType, file.format);
  const initial = options.initial ?? file.initial ?? initialValueOf(dataType, file.format);
  const prepared = { file, model, level, initial };
  if (isObjectModel(model) || isJepsenModel(model)) rejectTransactional(prepared);
  return prepared;
}

/** Throws MalformedHistory if a check of single operations would ignore the file's transactions or the level. */
function rejectTransactional({ file, model, level }: PreparedHistory): void {
  if (file.transactions !== undefined)
    throw new MalformedHistory(0, `the model ${model} cannot check transactions`, 'isolation or rw-register');
  // When every operation is its own transaction, strict serializability is the same as linearizability.
  if (level === undefined || (isObjectModel(model) && level === 'strict-serializable')) return;
  const expected = `the model ${model}, which ${isObjectModel(model) ? 'checks linearizability' : 'has no levels'}`;
  throw new MalformedHistory(0, `${model} histories cannot be checked for ${level}`, expected);
}

function formatOf(text: string, name: string | undefined): HistoryFormat {
  if (name === undefined) return recognizeFormat(text);
  const format = HISTORY_FORMATS.find((known) => known === name);
  if (format !== undefined) return format;
  throw new MalformedHistory(0, `unknown format "${name}"`, `one of ${HISTORY_FORMATS.join(', ')}`);
}

/** Looks up a level by name. Also accepts dbcop's spellings, such as `CommittedRead` and `SnapshotIsolation`. */
function levelNamed(name: string): ConsistencyModel | TransactionLevel | IsolationLevel | undefined {
  const spaced = name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/-/g, ' ')
    .toLowerCase()
    .replace(/^(committed|atomic) read$/, 'read $1');
  return (
    LIST_APPEND_LEVELS.find((model) => model === spaced.replace(/ /g, '-')) ??
    ISOLATION_LEVELS.find((level) => level === spaced)
  );
}

/**
 * Resolves the ambiguous model names `set` and `counter`. In barksim's own format, they ask for a linearizability
 * check. In other formats, they mean Jepsen's checkers of the same name.
 */
function inFormat(model: HistoryModel, format: HistoryFormat): HistoryModel {
  if (format !== 'jsonl') return model;
  return model === 'set' || model === 'counter' ? `linearizable-${model}` : model;
}

/** Returns the default initial value, following the conventions of the tool that wrote the file. */
function initialValueOf(model: HistoryModel, format: HistoryFormat): unknown {
  if (format === 'porcupine-kv') return '';
  const isRegister = model === 'register' || model === 'cas-register' || model === 'multi-register';
  return isRegister && (format === 'edn' || format === 'json') ? 0 : null;
}
