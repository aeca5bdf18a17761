/** MySQL sessions and packets, exported for the relay that sits in front of the real server. */
export { MysqlConversation } from './conversation.ts';
export { encodeLogin } from './login.ts';
export { encodeQuery, encodeRefusal } from './packets.ts';
export { PasswordRemover } from './password-remover.ts';
export { withBackslashes } from './standard-form.ts';
