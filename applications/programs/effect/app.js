import { FetchHttpClient, HttpClient } from '@effect/platform';
import { Effect, Schedule } from 'effect';
import { serve } from '../../shared/serve.mjs';

const word = HttpClient.get('http://localhost:47312/').pipe(
  Effect.flatMap((response) => response.text),
  Effect.timeout('1 second'),
  Effect.retry(Schedule.jittered(Schedule.exponential(10))),
  Effect.provide(FetchHttpClient.layer),
);

serve(() => 'fine', 47312);
serve(() => Effect.runPromise(word));
