// Publishes packages of 40 kB.
import { listen } from '../lib/serve.mjs';

listen((request, response) => response.end(Buffer.alloc(40_000, request.url)));
