import { expect, it } from 'vitest';
import { Mask } from '../../src/index.ts';

it('does not mask a node name that is a prefix of a password', () => {
  const mask = new Mask();
  mask.watch('email-server', { SMTP_PASSWORD: 'email-server-x1' });
  mask.refresh();
  expect(mask.maskText('email-server.mails has email-server-x1')).toBe('email-server.mails has ***************');
});
