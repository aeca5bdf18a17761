import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';

export const { Words } = grpc.loadPackageDefinition(loadSync(`${import.meta.dirname}/words.proto`));
