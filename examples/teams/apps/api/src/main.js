import { app } from './app.js';

const server = app.listen(process.env.PORT);
process.on('SIGTERM', () => server.close(() => process.exit()));
