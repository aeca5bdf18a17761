/** The options and ports that the mail server shares with scenarios. */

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
