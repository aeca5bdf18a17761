export type Logger = (level: 'info' | 'warn' | 'error', event: string, fields?: object) => void;

/** Returns a logger that writes one JSON object per line to standard error. */
export function jsonLogger(node: string): Logger {
  return (level, event, fields) => {
    process.stderr.write(`${JSON.stringify({ time: new Date().toISOString(), level, node, event, ...fields })}\n`);
  };
}
