export default (send) => send('/visits', { body: new URLSearchParams({ slug: 'launch' }) });
