// Orders two items.
import { ask, newId, think } from '../lib/user.mjs';

for (const item of ['book', 'lamp']) {
  await think();
  await ask('PUT', `http://shop/orders/${newId()}`, { body: { item } });
}
