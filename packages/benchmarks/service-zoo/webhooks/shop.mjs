// Emits three events.
import { ask, newId, think } from '../lib/user.mjs';

for (const id of Array.from({ length: 3 }, newId)) {
  await think();
  await ask('PUT', `http://sender/events/${id}`);
}
