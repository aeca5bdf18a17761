/** For the other packages of this repository. */
export { prepareHistory } from './check-file/check-file.ts';
export { operationsOf } from './check-file/judge-object.ts';
export { chartHistory } from './chart/chart-file.ts';
export type { ChartBar, HistoryChart } from './chart/history-chart.ts';
export { tryJson } from './readers/exact-json.ts';
export { byReturn } from './history/operation.ts';
