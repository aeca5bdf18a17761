import vm from 'node:vm';
import { show } from '../show.mjs';

const TEXTS = [
  '2024-03-31',
  '2024-03-31T02:30',
  '2024-10-27 02:30:00.5',
  '2024-03-10T02:30:00Z',
  '2024-03-10T02:30:00-03:00',
  'Nov 3, 2024 1:30 AM',
  'Tue Oct 01 2024 10:00:00 GMT+0200 (Summer)',
  '1/2/2024 10:00 EST',
  'no date',
];

for (const zone of ['Europe/Berlin', 'America/New_York', 'Asia/Kathmandu', 'UTC']) {
  process.env.TZ = zone;
  const date = new Date(Date.UTC(2024, 2, 30, 23, 45));
  show(String(date), date.toDateString(), date.getTimezoneOffset(), date.getDay(), date.getDate(), date.getMinutes());
  show(date.toLocaleString('de'), date.toLocaleTimeString('en-GB', { timeZone: 'Asia/Tokyo' }));
  show(
    new Intl.DateTimeFormat('en-GB', { timeStyle: 'long' }).format(date),
    Intl.DateTimeFormat().resolvedOptions().timeZone,
  );
  show(date.setHours(2, 30), date.setMonth(9, 27), date.setDate(34), new Date(NaN).setFullYear(2024));
  show(new Date(2024, 2, 31, 2, 30), new Date(1850, 0), new Date(1850, 0).getSeconds(), String(new Date(NaN)));
  show(TEXTS.map(Date.parse), new Date(TEXTS[1]), vm.runInNewContext('new Date(0).getHours()'));
  if (globalThis.Temporal !== undefined) show(Temporal.Now.zonedDateTimeISO().offset.slice(-2));
}
