// Uploads six pictures.
import { ask, newId, think } from '../lib/user.mjs';

for (let count = 0; count < 6; count += 1) {
  await think(1000);
  await ask('POST', `http://service/thumbnails/${newId()}`);
}
