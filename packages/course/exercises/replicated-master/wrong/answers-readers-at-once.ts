// VIOLATES linearizable
// HOLE 1
if (request.type === 'open' && !request.isWriter) {
  node.send(client, handle(state.files, request, client, node.clock.wall())!);
  return;
}
const isKnown = state.log.some(({ command }) => command?.client === client && command.request.id === request.id);
if (!isKnown) addToLog(state, { request, client, atMicros: node.clock.wall() }, node);
// END 1
