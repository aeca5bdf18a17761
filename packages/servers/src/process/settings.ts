/** The environment variable that passes settings to a server's simulated process. */
export const SETTINGS_VARIABLE = 'BARKSIM_SERVER';

export function readSettings<Settings>(): Settings {
  return JSON.parse(process.env[SETTINGS_VARIABLE]!) as Settings;
}
