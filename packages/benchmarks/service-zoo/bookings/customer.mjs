// Books two seats and checks each one afterward.
import { always } from 'barksim/inside';
import { ask, newId, think } from '../lib/user.mjs';

for (const seat of [newId(), newId()]) {
  await think();
  const { status } = await ask('PUT', `http://agency/bookings/${seat}`);
  const { body: state } = await ask('GET', `http://database/seats/${seat}`);
  always(state !== 'held', 'a booking leaves no seat held', `seat ${seat} is held after status ${status}`);
}
