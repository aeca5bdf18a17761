import { text } from 'node:stream/consumers';
import { BlobServiceClient, StorageSharedKeyCredential } from '@azure/storage-blob';
import { keepAsking } from '../../shared/keep-asking.mjs';

const [account, key] = process.env.AZURITE_ACCOUNTS.split(':');
const credential = new StorageSharedKeyCredential(account, key);
const url = `http://app:${process.env.PORT}/${account}`;
const container = new BlobServiceClient(url, credential, { retryOptions: { maxTries: 1 } }).getContainerClient('words');
const blob = container.getBlockBlobClient('word');

await keepAsking(async (signal) => {
  const options = { abortSignal: signal };
  await container.createIfNotExists(options);
  await blob.upload('fine', 'fine'.length, options);
  const { readableStreamBody } = await blob.download(0, undefined, options);
  return text(readableStreamBody);
});
