import { db } from './db.server.js';

export async function action({ request }) {
  const { id } = await db.link.findFirstOrThrow({ where: { slug: (await request.formData()).get('slug') } });
  return db.link.update({ where: { id }, data: { visits: { increment: 1 } } });
}

export default function Visits() {
  return <form method="post" />;
}
