import { WebSocketServer } from 'ws';

new WebSocketServer({ port: 47312 }).on('connection', (socket) => socket.on('error', console.error).send('fine'));
