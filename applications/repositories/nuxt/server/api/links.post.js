import { PrismaClient } from '@prisma/client';
import { defineEventHandler, readBody } from 'h3';

const db = new PrismaClient();

// The race: the transaction does not lock a row that is missing.
export default defineEventHandler(async (event) => {
  const { slug } = await readBody(event);
  return db.$transaction(
    async ({ link }) => (await link.findFirst({ where: { slug } })) ?? link.create({ data: { slug } }),
  );
});
