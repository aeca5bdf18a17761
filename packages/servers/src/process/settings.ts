/** Settings of a server that runs as a simulated process. They are in an environment variable. */
export const SETTINGS_VARIABLE = 'BARKSIM_SERVER';

export function readSettings<Settings>(): Settings {
  return JSON.parse(process.env[SETTINGS_VARIABLE]!) as Settings;
}
