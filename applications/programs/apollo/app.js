import { ApolloServer } from '@apollo/server';
import { startStandaloneServer } from '@apollo/server/standalone';

const server = new ApolloServer({
  typeDefs: 'type Query { word: String }',
  resolvers: { Query: { word: () => 'fine' } },
});

await startStandaloneServer(server, { listen: { port: Number(process.env.PORT) } });
