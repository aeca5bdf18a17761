import * as Sentry from '@sentry/node';

Sentry.init({ dsn: 'https://unused@o1.ingest.sentry.io/1', tracesSampleRate: 1 });
