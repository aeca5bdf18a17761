/** Checks the history of a linearizable object. */
import type { Operation } from '../history/operation.ts';
import type { Specification } from '../models/specification.ts';
import { toOperations } from '../readers/to-operations.ts';
import { checkHistory, isRegister } from '../registers/check-registers.ts';
import { consistencyTable } from '../sessions/consistency-table.ts';
import type { CheckFileOptions, PreparedHistory } from './check-file.ts';
import { operationEntries, type ModelRow, type Judgment } from './check-report.ts';
import { OBJECT_MODELS, type ObjectModelName } from './history-model.ts';

export function judgeObject(prepared: PreparedHistory, model: ObjectModelName, options: CheckFileOptions): Judgment {
  const { operations, notes } = operationsOf(prepared);
  const specification: Specification = OBJECT_MODELS[model](prepared.initial);
  const verdict = checkHistory(operations, specification, options);
  const hasTable = options.table === true && isRegister(specification);
  let explanation = '';
  if (verdict.verdict === 'violation') explanation = verdict.explanation;
  else if (verdict.verdict === 'unknown') explanation = verdict.reason;
  return {
    verdict: verdict.verdict,
    witness: verdict.verdict === 'violation' ? operationEntries(verdict.witness) : [],
    explanation,
    steps: verdict.steps,
    notes,
    ...(hasTable ? { models: tableRows(operations, specification, options) } : {}),
  };
}

/** Returns the file's operations, with notes about any that were left out. */
export function operationsOf({ file }: PreparedHistory): ReturnType<typeof toOperations> {
  if (file.operations !== undefined) return { operations: file.operations, notes: [] };
  const isEtcd = file.format === 'porcupine-etcd';
  return toOperations(file.parsed, { hasNilReads: isEtcd || file.format === 'porcupine-kv', hasFailedCas: isEtcd });
}

function tableRows(
  operations: readonly Operation[],
  specification: Specification,
  options: CheckFileOptions,
): ModelRow[] {
  return consistencyTable(operations, specification, options).map(({ witness, ...row }) =>
    witness === undefined ? row : { ...row, witness: operationEntries(witness) },
  );
}
