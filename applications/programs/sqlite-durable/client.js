import { always } from 'barksim/inside';
import { keepAsking } from '../../shared/keep-asking.mjs';

let lastId = 0;

await keepAsking(async (signal) => {
  const response = await fetch(`http://app:${process.env.PORT}/`, { signal });
  const { id } = await response.json();
  always(id > lastId, 'no committed row is lost', `id ${id} came after id ${lastId}`);
  lastId = id;
  return 'fine';
});
