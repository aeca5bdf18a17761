/** Redacts credentials, such as a token in a URL path, from a run's faults before they are shown or saved. */
import type { Fault } from '../faults/fault.ts';
import { maskName } from '../trace/masked-names.ts';
import type { Secrets } from '../trace/secrets.ts';
import type { RunReport } from './run.ts';

type RunFaults = Pick<RunReport, 'plan' | 'faultsFired'>;

export function maskFaults({ plan, faultsFired }: RunFaults, secrets: Secrets): RunFaults {
  // The shrinker compares the lists by identity, so each fault gets only one copy.
  const copies = new Map<Fault, Fault>();
  const copyOf = (fault: Fault): Fault => copies.getOrInsertComputed(fault, () => maskFault(fault, secrets));
  const drawn = plan.drawn && { ...plan.drawn, faults: plan.drawn.faults.map(copyOf) };
  return {
    plan: { ...plan, faults: plan.faults.map(copyOf), ...(drawn && { drawn }) },
    faultsFired: faultsFired.map(copyOf),
  };
}

export function maskFault(fault: Fault, { mask }: Secrets): Fault {
  if (fault.kind !== 'call-fault') return fault;
  const call = fault.call && maskName(fault.call, mask);
  const awaits = fault.awaits && maskName(fault.awaits, mask);
  const knownFileCalls = fault.knownFileCalls?.map((known) => maskName(known, mask));
  const keepsKnown = knownFileCalls?.every((known, index) => known === fault.knownFileCalls![index]) ?? true;
  if (call === fault.call && awaits === fault.awaits && keepsKnown) return fault;
  return { ...fault, ...(call && { call }), ...(awaits && { awaits }), ...(knownFileCalls && { knownFileCalls }) };
}
