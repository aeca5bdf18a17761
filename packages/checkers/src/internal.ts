/** Internal exports for the other packages in this repository. */
export { prepareHistory } from './check-file/check-file.ts';
export { operationsOf } from './check-file/judge-object.ts';
export { chartHistory } from './chart/chart-file.ts';
export type { ChartBar, HistoryChart } from './chart/history-chart.ts';
export { parseExactJson, tryJson } from './readers/exact-json.ts';
export { byReturn } from './history/operation.ts';
export type { CheckFileOptions } from './check-file/check-file.ts';
export type { CheckReport, ModelRow } from './check-file/check-report.ts';
export { HISTORY_FORMATS } from './check-file/history-format.ts';
export { HISTORY_MODELS } from './check-file/history-model.ts';
export { MalformedHistory } from './history/malformed-history.ts';
export { checkHistory } from './registers/check-registers.ts';
export { checkListAppend } from './transactions/check-anomalies.ts';
export { CONSISTENCY_MODELS } from './transactions/consistency-models.ts';
export type { Transaction } from './transactions/transaction.ts';
export { addToGroup, groupBy } from './history/group-by.ts';
export { countLeading } from './history/count-leading.ts';
