/** The MongoDB migration for the bank. */
import { MongoClient } from 'mongodb';

const client = new MongoClient(process.env.DATABASE_URL);
const db = client.db();
await db.collection('accounts').insertMany([1, 2, 3].map((id) => ({ id, balance: 100 })));
await db.collection('transfers').createIndex({ id: 1 }, { unique: true });
await client.close();
