import { countVisit } from './actions.js';
import { db } from './db.js';

export default async function Page() {
  const links = await db.link.findMany();
  return links.map(({ id, slug }) => (
    <form key={id} action={countVisit.bind(null, id)}>
      <button>{slug}</button>
    </form>
  ));
}
