export type { Operation } from './history/operation.ts';
export { isPending } from './history/operation.ts';
export { MalformedHistory } from './history/malformed-history.ts';

export {
  checkLinearizability,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
  type LinearizabilityViolation,
} from './linearizability/check-linearizability.ts';
export { checkPrefixes } from './check-prefixes.ts';
export {
  checkKeyValueHistory,
  checkRegisters,
  type KeyValueOperation,
  type KeyValueOptions,
} from './registers/check-registers.ts';
export { IMPOSSIBLE, type Specification } from './models/specification.ts';
export { casRegister, keyValue, register } from './models/registers.ts';
export { multiRegister, type RegisterStep } from './models/multi-register.ts';
export { queue, setModel, stack } from './models/collections.ts';
export { counter, mutex } from './models/counter-and-mutex.ts';

export {
  consistencyTable,
  SESSION_MODELS,
  type SessionModel,
  type SessionModelVerdict,
} from './sessions/consistency-table.ts';

export type { Transaction, TransactionStep } from './transactions/transaction.ts';
export {
  checkListAppend,
  checkReadWriteRegister,
  type Anomaly,
  type AnomalyOptions,
  type AnomalyReport,
} from './transactions/check-anomalies.ts';
export { CONSISTENCY_MODELS, type ConsistencyModel } from './transactions/consistency-models.ts';
export {
  isolationLevels,
  ISOLATION_LEVELS,
  type IsolationLevel,
  type IsolationOptions,
  type IsolationWitness,
  type LevelVerdict,
} from './transactions/isolation-levels.ts';

export { checkFile, type CheckFileOptions } from './check-file/check-file.ts';
export type { CheckReport, ModelRow, WitnessEntry } from './check-file/check-report.ts';
export { HISTORY_FORMATS, type HistoryFormat } from './check-file/history-format.ts';
export { HISTORY_MODELS, type HistoryModel } from './check-file/history-model.ts';
