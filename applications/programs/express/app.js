const axios = require('axios');
const compression = require('compression');
const express = require('express');
const helmet = require('helmet');
const metrics = require('prom-client');
const winston = require('winston');

const log = winston.createLogger({ transports: [new winston.transports.Console()] });
metrics.collectDefaultMetrics();

const app = express().use(helmet(), compression(), express.json());
app.get('/metrics', async (_request, response) => response.send(await metrics.register.metrics()));
app.get('/', async (_request, response) => {
  const { data } = await axios.get(`http://localhost:${process.env.PORT}/metrics`);
  log.info('read the metrics');
  response.send(`fine ${data.length}`);
});

if (require.main === module) app.listen(process.env.PORT);
