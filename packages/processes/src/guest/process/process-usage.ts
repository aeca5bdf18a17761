/** The `process` members that measure time and resources. CPU time is always zero, and memory usage is constant. */
import { namesIn } from '../../confinement/classification.ts';
import { checkType, codedError, outOfRange } from '../../errors/argument-errors.ts';
import type { Guest } from '../guest.ts';

export const MEMORY = { rss: 5e7, heapTotal: 3e7, heapUsed: 2e7, external: 1e6, arrayBuffers: 1e5 };

const RESOURCE_COUNTERS = namesIn(`
  userCPUTime systemCPUTime maxRSS sharedMemorySize unsharedDataSize unsharedStackSize minorPageFault majorPageFault
  swappedOut fsRead fsWrite ipcSent ipcReceived signalsCount voluntaryContextSwitches involuntaryContextSwitches`);

export function createUsage(guest: Guest): object {
  const hrtime = (since: readonly [number, number] = [0, 0]): [number, number] => {
    checkType('time', since, 'array');
    if (since.length !== 2) throw outOfRange('time', '2', since.length);
    const micros = guest.clock.monotonicMicros() - (since[0] * 1e6 + since[1] / 1_000);
    return [Math.floor(micros / 1e6), (micros % 1e6) * 1_000];
  };
  return {
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(guest.clock.monotonicMicros()) * 1_000n }),
    uptime: () => guest.mainThread.clock.uptimeMicros / 1e6,
    constrainedMemory: () => 0,
    availableMemory: () => 2 ** 32,
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
    _getActiveHandles: () => [],
    _getActiveRequests: () => [],
    getActiveResourcesInfo: () => [
      ...[...guest.handles].flatMap(({ keepsRunning, resource }) => (keepsRunning ? (resource ?? []) : [])),
      ...guest.timers.listResources(),
    ],
    cpuUsage: (since?: object) => readCpuUsage(since),
    threadCpuUsage: (since?: object) => readCpuUsage(since),
    resourceUsage: () => ({
      ...Object.fromEntries(RESOURCE_COUNTERS.map((name) => [name, 0])),
      maxRSS: Math.round(MEMORY.rss / 1_024),
    }),
  };
}

function readCpuUsage(since: object | undefined): object {
  if (since) checkType('prevValue', since, 'object');
  for (const name of since ? ['user', 'system'] : []) {
    const value = Reflect.get(since!, name) as number;
    checkType(`prevValue.${name}`, value, 'number');
    if (!(value >= 0 && value <= Number.MAX_SAFE_INTEGER))
      throw codedError(
        'ERR_INVALID_ARG_VALUE',
        `The property 'prevValue.${name}' is invalid. Received ${value}`,
        RangeError,
      );
  }
  return { user: 0, system: 0 };
}
