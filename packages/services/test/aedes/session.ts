/** Both clients resume their sessions when they reconnect. */
export const SESSION = { clean: false, keepalive: 5, reconnectPeriod: 500, connectTimeout: 3_000 };
