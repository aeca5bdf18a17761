const { trace } = require('@opentelemetry/api');
const express = require('express');

express()
  .get('/', (_request, response) => response.send(trace.getActiveSpan() === undefined ? 'not traced' : 'fine'))
  .listen(process.env.PORT);
