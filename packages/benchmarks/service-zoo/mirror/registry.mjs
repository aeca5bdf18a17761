// Publishes 40 kB packages.
import { listen } from '../lib/serve.mjs';

listen((request, response) => response.end(Buffer.alloc(40_000, request.url)));
