/** How the shrinker may simplify a plan of the register store. All properties still apply to the simplified plan. */
import { MILLISECOND, type Micros, type Scenario } from '@barksim/authoring';
import { lastFaultEndMicros, QUIET_LINK, type Plan, type Simplification } from '@barksim/authoring/faults';
import type { RegisterClientOptions } from '@barksim/barkfs-nodes/register';
import { simplifySettings, type SettingsChange } from '../simplification.ts';
import { RUN_MICROS, type RegisterSettings } from './settings.ts';

const SIMPLIFICATIONS: readonly Simplification[] = simplifySettings<RegisterSettings>([
  atMostClients(1),
  atMostClients(2),
  atMostClients(3),
  client({ replicaCount: 3 }),
  (settings) => ({ ...settings, link: QUIET_LINK }),
  (settings) => ({ ...settings, link: { ...settings.link, lossPpm: 0 } }),
  (settings) => ({ ...settings, disk: { syncMinMicros: 100, syncMaxMicros: 100 } }),
  client({ keyCount: 1 }),
  client({ thinkMinMicros: 80 * MILLISECOND, thinkMaxMicros: 80 * MILLISECOND }),
  withEarlierQuiet,
]);

function atMostClients(count: number): SettingsChange<RegisterSettings> {
  return (settings) => ({ ...settings, clientCount: Math.min(settings.clientCount, count) });
}

function client(options: Partial<RegisterClientOptions>): SettingsChange<RegisterSettings> {
  return (settings) => ({ ...settings, client: { ...settings.client, ...options } });
}

/** Only for failures in the time without faults, because it allows no interventions. */
function withEarlierQuiet(
  settings: RegisterSettings,
  { faults }: Plan,
  failedAtMicros: Micros,
): RegisterSettings | undefined {
  if (settings.quietFromMicros > failedAtMicros) return undefined;
  return { ...settings, quietFromMicros: Math.min(settings.quietFromMicros, lastFaultEndMicros(faults, RUN_MICROS)) };
}

export const registerShrinking = {
  simplifications: SIMPLIFICATIONS,
  earliestEndMicros({ settings }: Plan): Micros {
    const { quietFromMicros, progressBoundMicros } = settings as RegisterSettings;
    return quietFromMicros + progressBoundMicros;
  },
} satisfies Partial<Scenario>;
