/** The options, ports and mails that the mail server shares with scenarios. */

/** The port of `GET /mails`. */
export const MAILS_PORT = 8025;

export const DEFAULT_SMTP_PORT = 587;

export interface SmtpOptions {
  /** Default: 587. */
  readonly port?: number;
  /** Whether connections start with TLS. If not, the server offers STARTTLS. Default: whether the port is 465. */
  readonly secure?: boolean;
}

/** A mail that `smtpServer` has accepted. Its parts are decoded. A missing part is an empty string. */
export interface Mail {
  /** The address of the sender, without a name. */
  readonly from: string;
  /** The addresses of all recipients, including Cc and Bcc. */
  readonly to: readonly string[];
  readonly subject: string;
  readonly text: string;
  readonly html: string;
}
