/** Builds MongoDB's initial data: creates the replica set and user, then runs the migration and inserts documents. */
import fs from 'node:fs';
import path from 'node:path';
import { ScenarioError } from '@barksim/sim-core';
import { encodeDocument, encodeMessage, isDocument, type BsonValue } from '@barksim/wire/mongo';
import { describeDatabase, type ImageRecipe } from '../images/database-image.ts';
import { MIGRATION_PORT } from '../images/migration.ts';
import type { Image } from '../supervised/image.ts';
import type { Installation } from '../supervised/installation.ts';
import type { ServerSetup } from '../supervised/launch.ts';
import { runSelfTest } from '../supervised/self-test.ts';
import { launchOf, MONGO } from './launch.ts';
import type { ImageContent } from './main.ts';
import { withDefaults, type MongoOptions } from './options.ts';

/** Commands that test whether the server is deterministic. Their replies contain the time, an ObjectId and a UUID. */
const SELF_TEST = [{ hello: 1 }, { startSession: 1 }, { sleep: 1, secs: 20, lock: 'none' }, { echo: 'awake' }];

/** Describes how to build and launch a MongoDB server. Paths in `options` are relative to `base`. */
export function describeMongo(options: MongoOptions, base: string): ServerSetup {
  const { port, database, replicaSet, user, password, documents = [] } = withDefaults(options);
  const collections = [documents].flat().flatMap((file) => readDocuments(base, file));
  const url = `mongodb://127.0.0.1:${MIGRATION_PORT}/${encodeURIComponent(database)}`;
  const recipe: ImageRecipe = {
    product: MONGO,
    builder: new URL('../../dist/mongo/main.js', import.meta.url),
    port,
    variables: { DATABASE_URL: url, MONGODB_URI: url },
    files: [],
    data: { port, database, replicaSet, user, password, collections } satisfies ImageContent,
    launchOf: (installation) => launchOf(installation, options),
    initialize,
    listSteps: (_installation, migration) => migration,
  };
  return describeDatabase(recipe, options, base);
}

/** Checks that the server is deterministic and returns an empty data directory, which it fills on first boot. */
function initialize(installation: Installation): Image {
  const launch = launchOf(installation, { replicaSet: false, settings: { enableTestCommands: true } });
  runSelfTest(launch, new Map(), SELF_TEST.map((command) => encodeMessage({ ...command, $db: 'admin' })).join(''));
  return new Map();
}

function readDocuments(base: string, file: string): ImageContent['collections'] {
  try {
    const content = JSON.parse(fs.readFileSync(path.resolve(base, file), 'utf8')) as BsonValue;
    if (!isDocument(content)) throw new Error('it is not an object');
    // Collection names can't contain `$`, so this key is never a collection.
    const { $comment: _, ...collections } = content;
    // Encoding throws if a value is invalid.
    encodeDocument(collections);
    return Object.entries(collections).map(([name, documents]) => {
      if (!Array.isArray(documents) || !documents.every(isDocument))
        throw new Error(`${name} is not a list of documents`);
      return [name, documents];
    });
  } catch (error) {
    const expected = 'Extended JSON, such as { "accounts": [{ "balance": 100 }] }';
    throw new ScenarioError(`cannot read ${file}: ${(error as Error).message}. Expected ${expected}`);
  }
}
