import { prepareHistory, type CheckFileOptions, type PreparedHistory } from '../check-file/check-file.ts';
import type { CheckReport } from '../check-file/check-report.ts';
import { isJepsenModel, isObjectModel, OBJECT_MODELS, type ObjectModelName } from '../check-file/history-model.ts';
import { operationsOf } from '../check-file/judge-object.ts';
import { independentParts } from '../linearizability/check-linearizability.ts';
import type { Specification } from '../models/specification.ts';
import { toTransactions } from '../readers/to-transactions.ts';
import { checkHistory } from '../registers/check-registers.ts';
import type { ChartLane, HistoryChart } from './history-chart.ts';
import { linearizabilityLanes } from './linearizability-lanes.ts';
import { operationLanes, transactionLanes } from './witness-lanes.ts';

/** Returns the chart of a history file. `report` is the result of `checkFile` for the same text and options. */
export function chartHistory(text: string, report: CheckReport, options: CheckFileOptions = {}): HistoryChart {
  const prepared = prepareHistory(text, options);
  const { file, model } = prepared;
  if (isObjectModel(model)) return chartOfObject(prepared, model, options);
  const witness = new Set(report.witness.map(({ id }) => id));
  const lanes: ChartLane[] = isJepsenModel(model)
    ? operationLanes(file.parsed, witness)
    : transactionLanes(file.transactions ?? toTransactions(file.parsed), witness);
  return { lanes, statesMet: [], notes: [] };
}

/** Charts one independent part of the history, such as a key: the part with the violation, or else the largest. */
function chartOfObject(prepared: PreparedHistory, model: ObjectModelName, options: CheckFileOptions): HistoryChart {
  const { operations } = operationsOf(prepared);
  const specification: Specification = OBJECT_MODELS[model](prepared.initial);
  const verdict = checkHistory(operations, specification, options);
  if (verdict.verdict === 'violation') return linearizabilityLanes(verdict.part, specification, verdict.witness);
  const parts = independentParts(operations, specification);
  const [largest = []] = parts.toSorted((left, right) => right.length - left.length);
  const chart = linearizabilityLanes(largest, specification, []);
  if (parts.length <= 1) return chart;
  return {
    ...chart,
    notes: [...chart.notes, `The history has ${parts.length} independent parts. The largest is shown.`],
  };
}
