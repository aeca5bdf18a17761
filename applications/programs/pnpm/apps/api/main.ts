import { word } from '@shop/words';
import express from 'express';

express()
  .get('/', (_request, response) => response.send(word))
  .listen(process.env.PORT);
