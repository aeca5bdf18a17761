// Browses a few products.
import { always } from 'barksim/inside';
import { ask, think } from '../lib/user.mjs';

for (const id of [1, 2, 1, 3]) {
  await think();
  const { body } = await ask('GET', `http://catalog/products/${id}`);
  always(body.price === 100 * id, 'prices are those of the supplier', `product ${id} costs ${body.price}`);
}
