/** Both clients continue their session after a reconnect. */
export const SESSION = { clean: false, keepalive: 5, reconnectPeriod: 500, connectTimeout: 3_000 };
