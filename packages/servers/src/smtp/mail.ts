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
