import { serve } from '../../shared/serve.mjs';

const server = serve(() => 'fine');

process.on('SIGTERM', () => server.close(() => process.exit(0)));
