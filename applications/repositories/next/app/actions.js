'use server';
import { db } from './db.js';

// The race: a visit between the read and the write is lost.
export async function countVisit(id) {
  const { visits } = await db.link.findUniqueOrThrow({ where: { id } });
  await db.link.update({ where: { id }, data: { visits: visits + 1 } });
}
