import nodemailer from 'nodemailer';
import { keepAsking } from '../../shared/keep-asking.mjs';

const smtp = nodemailer.createTransport({ host: 'app', port: 47312, socketTimeout: 2000 });

await keepAsking(async (signal) => {
  await smtp.sendMail({ from: 'shop@example.com', to: 'ann@example.com', subject: 'fine', text: 'Your order.' });
  const response = await fetch(`http://app:${process.env.PORT}/api/email`, { signal });
  const mails = await response.json();
  return mails.map(({ subject }) => subject).join();
});
