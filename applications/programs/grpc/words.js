import grpc from '@grpc/grpc-js';
import { Words } from './api.js';

const server = new grpc.Server();
server.addService(Words.service, {
  Echo: (call, done) => done(null, call.request),
  Spell(call) {
    for (const text of call.request.text) call.write({ text });
    call.end();
  },
});
server.bindAsync('0.0.0.0:47312', grpc.ServerCredentials.createInsecure(), (error) => {
  if (error) throw error;
});
