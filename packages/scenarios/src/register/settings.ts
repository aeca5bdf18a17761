/** Random settings of a run of the register store, and how the shrinker may simplify them. */
import { MILLISECOND, SECOND, type Micros, type RandomStream } from '@barksim/authoring';
import {
  QUIET_LINK,
  simplifySettings,
  type DelayShape,
  type DiskOptions,
  type LinkOptions,
  type SettingsChange,
  type Simplification,
} from '@barksim/authoring/faults';
import type { RegisterClientOptions } from '@barksim/barkfs-nodes/register';

export interface RegisterSettings {
  readonly clientCount: number;
  readonly client: RegisterClientOptions;
  readonly link: LinkOptions;
  readonly disk: DiskOptions;
}

export const RUN_MICROS: Micros = 6 * SECOND;
export const QUIET_FROM_MICROS: Micros = 4 * SECOND;
const STOP_MICROS: Micros = 5 * SECOND;

/** One replica may lose acknowledged writes. The quorum is then 3 of 3, or 4 of 5. */
const MAX_FORGETFUL = 1;

const DELAYS: readonly DelayShape[] = [
  { kind: 'uniform', minMicros: 200, maxMicros: 800 },
  { kind: 'uniform', minMicros: MILLISECOND, maxMicros: 10 * MILLISECOND },
  { kind: 'heavy-tailed', minMicros: 500, maxMicros: 40 * MILLISECOND },
];

export function drawSettings(random: RandomStream): RegisterSettings {
  const syncMinMicros = random.pick([100, 1_000, 3_000]);
  return {
    clientCount: random.int(2, 4),
    client: {
      replicaCount: random.pick([3, 5]),
      mostForgetful: MAX_FORGETFUL,
      keyCount: random.int(1, 3),
      writePpm: random.pick([200_000, 500_000, 800_000]),
      thinkMinMicros: 0,
      thinkMaxMicros: random.pick([5, 20, 80]) * MILLISECOND,
      retryMicros: random.pick([40, 100]) * MILLISECOND,
      giveUpAfterTries: random.pick([6, 10]),
      stopAtMicros: STOP_MICROS,
    },
    link: { ...QUIET_LINK, delay: random.pick(DELAYS), lossPpm: random.pick([0, 0, 20_000]) },
    disk: { syncMinMicros, syncMaxMicros: 3 * syncMinMicros },
  };
}

export const registerSimplifications: readonly Simplification<RegisterSettings>[] = simplifySettings<RegisterSettings>([
  atMostClients(1),
  atMostClients(2),
  atMostClients(3),
  client({ replicaCount: 3 }),
  (settings) => ({ ...settings, link: QUIET_LINK }),
  (settings) => ({ ...settings, link: { ...settings.link, lossPpm: 0 } }),
  (settings) => ({ ...settings, disk: { syncMinMicros: 100, syncMaxMicros: 100 } }),
  client({ keyCount: 1 }),
  client({ thinkMinMicros: 80 * MILLISECOND, thinkMaxMicros: 80 * MILLISECOND }),
]);

function atMostClients(count: number): SettingsChange<RegisterSettings> {
  return (settings) => ({ ...settings, clientCount: Math.min(settings.clientCount, count) });
}

function client(options: Partial<RegisterClientOptions>): SettingsChange<RegisterSettings> {
  return (settings) => ({ ...settings, client: { ...settings.client, ...options } });
}
