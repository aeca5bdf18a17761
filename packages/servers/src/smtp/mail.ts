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
