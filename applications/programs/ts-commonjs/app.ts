import path from 'node:path';
import express from 'express';

express()
  .use(express.static(path.join(__dirname, 'public')))
  .listen(process.env.PORT);
