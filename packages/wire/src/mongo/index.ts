/** MongoDB commands and messages, exported for the relay that sits in front of the real server. */
export { asDocument, asDocuments, asNumber, asText, encodeDocument, isDocument, scalarText } from './bson.ts';
export type { BsonDocument, BsonValue } from './bson.ts';
export { accessOf } from './collection-access.ts';
export { describeCommand, describeResult } from './command-text.ts';
export * from './command.ts';
export { MongoConversation } from './conversation.ts';
export { countDocuments, firstDocumentsOf, formatValue, LONG } from './document-text.ts';
export { encodeMessage, findMessageEnd, readMessage, replaceReply } from './messages.ts';
