export default (send) => send('/?/add', { body: new URLSearchParams({ slug: 'launch' }) });
