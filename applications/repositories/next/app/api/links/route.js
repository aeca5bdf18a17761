import { db } from '../../db.js';

export async function POST(request) {
  const { slug } = await request.json();
  if (!slug) return new Response(null, { status: 400 });
  await db.link.create({ data: { slug } });
  return new Response(null, { status: 201 });
}
