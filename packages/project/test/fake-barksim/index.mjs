export const engine = { name: 'fake' };
