import { GetObjectCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { serve } from '../../shared/serve.mjs';

const s3 = new S3Client();
const object = { Bucket: 'shop', Key: 'order' };

serve(async () => {
  await s3.send(new PutObjectCommand({ ...object, Body: 'one book' }));
  const { Body } = await s3.send(new GetObjectCommand(object));
  return Body.transformToString();
});
