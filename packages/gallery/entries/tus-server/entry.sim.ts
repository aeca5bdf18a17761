// A phone switches networks during an upload. The old connection goes silent, and the phone resumes on a new one.
import assert from 'node:assert/strict';
import { request } from 'node:http';
import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const TUS = { 'Tus-Resumable': '1.0.0' };
const PIECE = { 'Upload-Offset': 0, 'Content-Length': 1000, 'Content-Type': 'application/offset+octet-stream' };

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { server: nodeProcess(new URL('server.mjs', import.meta.url), options) },
    faults: [],
    test: { clients: 1, steps: 1 },
    async setup() {
      await fetch('http://server/files', { method: 'POST', headers: { ...TUS, 'Upload-Length': '1000' } });
      const upload = request('http://server/files/video', { method: 'PATCH', headers: { ...TUS, ...PIECE } });
      upload.on('error', () => {}).write('x'.repeat(500));
      console.log('sends half of the file, and then this connection goes silent');
    },
    workload: {
      async resume() {
        console.log('opens a new connection and asks where to resume');
        assert.equal((await fetch('http://server/files/video', { method: 'HEAD', headers: TUS })).status, 200);
      },
    },
  });

export const published = scenario('tus-server');

export const control = scenario('tus-server/control', {
  patch: { '@tus/server/dist/lockers/MemoryLocker.js': { 'setImmediate(': '((retry) => setTimeout(retry, 10))(' } },
});
