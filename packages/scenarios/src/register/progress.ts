import { formatMicros, SECOND, type Micros, type Property } from '@barksim/authoring';

/** Operations that start in the first half of this time must complete within it. */
const BOUND_MICROS: Micros = 2 * SECOND;

/** Stricter than `progress()`: all operations succeed once faults have ended. */
export const operationsSucceed: Property = {
  name: 'register/progress',
  expected: `operations within ${formatMicros(BOUND_MICROS / 2)} after the last fault succeed`,
  isChecked: ({ faultsEndMicros }) => faultsEndMicros + BOUND_MICROS - 1,
  check(_nodes, { history, view }, { faultsEndMicros }) {
    const late = history.operations.find(
      ({ invokedAtMicros, outcome }) =>
        invokedAtMicros > faultsEndMicros && invokedAtMicros < faultsEndMicros + BOUND_MICROS / 2 && outcome !== 'ok',
    );
    return late && { seen: `operation ${late.id} of ${view.nameOf(late.client)} is ${late.outcome}` };
  },
};
