export default { schema: './src/schema.js', dialect: 'turso', dbCredentials: { url: 'file:links.db' } };
