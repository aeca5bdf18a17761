/** The options and ports that the mail server shares with scenarios. */

/** The port of `GET /mails`. */
export const MAILS_PORT = 8025;

export const DEFAULT_SMTP_PORT = 587;

export interface SmtpOptions {
  /** Default: 587. */
  readonly port?: number;
  /** Whether connections start with TLS. If not, the server offers STARTTLS. Default: whether the port is 465. */
  readonly secure?: boolean;
  /** Whether it offers a login. nodemailer then refuses to send with an empty user or password. Default: true. */
  readonly login?: boolean;
}
