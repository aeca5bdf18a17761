// Creates files and folders on the simulated disk that your service expects, but that barksim hides or git ignores.
const fs = require('node:fs');
const path = require('node:path');

for (const [name, text] of Object.entries(JSON.parse(process.env.BARKSIM_FILES))) {
  const isFolder = name.endsWith('/');
  fs.mkdirSync(isFolder ? name : path.dirname(name), { recursive: true });
  if (!isFolder) fs.writeFileSync(name, text);
}
