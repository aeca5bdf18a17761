// Your service insists on a file `.env`, but barksim hides the real one. This writes an empty one to the simulated disk.
require('node:fs').writeFileSync('.env', '', { flag: 'a' });
