export default async function visit(send) {
  await send('/api/links', { body: '{"slug":"launch"}' });
  const page = await send('/');
  const [action] = /[\da-f]{42}/.exec(page);
  const [id] = /[\da-f]{8}-[\da-f-]{27}/.exec(page);
  await send('/', { headers: { 'next-action': action }, body: JSON.stringify([id]) });
}
