/** Reads the bytes of HTTP, HTTP/2, PostgreSQL and Redis as typed calls. */
export {};
