// Prints the documents at MONGO_URL as Extended JSON, using the driver installed in the folder passed as an argument.
const paths = [process.argv[1]];
try {
  paths.push(require.resolve('mongoose', { paths }));
} catch {
  // Mongoose isn't installed, so the package must depend on the driver directly.
}

async function dump() {
  const driver = require.resolve('mongodb', { paths });
  const { EJSON } = require(require.resolve('bson', { paths: [driver] }));
  const client = await require(driver).MongoClient.connect(process.env.MONGO_URL, { promoteValues: false });
  const database = client.db();
  const collections = {};
  for (const { name } of await database.listCollections({ type: 'collection' }).toArray())
    if (!name.startsWith('system.')) collections[name] = await database.collection(name).find().toArray();
  await client.close();
  console.log(EJSON.stringify(collections, undefined, 2, { relaxed: false }));
}

dump().catch((error) => {
  console.error(error.message);
  process.exit(1);
});
