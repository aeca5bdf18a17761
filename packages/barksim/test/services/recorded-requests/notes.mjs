// A service whose only write is in a mounted router.
import express from 'express';

const answer = (_request, response) => response.end();
const app = express().all('/notes', (_request, _response, next) => next());
app.get('/notes', answer);
if (process.env.WRITES) app.use('/notes', express.Router().post('/', answer));
app.listen(80);
