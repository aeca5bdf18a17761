import { PrismaClient } from '@prisma/client';

await new PrismaClient().link.create({ data: { slug: 'launch' } });
