import { expect, it } from 'vitest';
import { describeMail } from '../../src/record/session-text.ts';

it('shows the codes and links of a mail that has only HTML', () => {
  const html = '<style>p {}</style><p>Code 1234</p>\n<a href="http://shop/?a&#x3D;1&amp;b=2">Confirm</a>';
  expect(describeMail({ from: '', to: ['ann@example.com'], subject: 'Welcome', text: '', html })).toBe(
    'Mail to ann@example.com: Welcome\n  Code 1234\n  Confirm\n  http://shop/?a=1&b=2',
  );
});

it('shows no control characters of a mail', () => {
  expect(describeMail({ from: '', to: [], subject: '', text: '', html: '&#27;[2J' })).toContain('\\u001b[2J');
});
