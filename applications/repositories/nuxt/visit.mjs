export default (send) => send('/api/links', { body: new URLSearchParams({ slug: 'launch' }) });
