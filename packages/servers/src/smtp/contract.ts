/** The types and ports that the mail server shares with scenarios. */

/** The HTTP port that serves `GET /mails`. */
export const MAILS_PORT = 8025;

export const DEFAULT_SMTP_PORT = 587;

export interface SmtpOptions {
  /** The SMTP port. Default: 587. */
  readonly port?: number;
  /** Whether connections start with TLS. If not, the server offers STARTTLS. Default: true only on port 465. */
  readonly secure?: boolean;
  /** Whether the server offers AUTH. If so, nodemailer refuses to send with empty credentials. Default: true. */
  readonly login?: boolean;
}

/** An email accepted by `smtpServer`. Its parts are decoded, and missing parts are empty strings. */
export interface Mail {
  /** The sender's address, without a display name. */
  readonly from: string;
  /** The addresses of all recipients, including Cc and Bcc. */
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
  readonly html: string;
}
