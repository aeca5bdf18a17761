import './instrument.js';
import * as Sentry from '@sentry/node';
import { serve } from '../../shared/serve.mjs';

serve(async () => {
  Sentry.captureException(new Error('an example'));
  return (await Sentry.flush(1500)) ? 'fine' : 'not sent';
});
