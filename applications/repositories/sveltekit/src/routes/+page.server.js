import { drizzle } from 'drizzle-orm/libsql';
import { links } from '../schema.js';

const db = drizzle('file:links.db');

export const actions = {
  async add({ request }) {
    await db.insert(links).values({ slug: (await request.formData()).get('slug') });
  },
};
