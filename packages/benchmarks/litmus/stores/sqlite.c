/* The C version of sqlite.mjs. */
#include <sqlite3.h>
#include "serve.h"

static sqlite3 *database;

static int keep_first_column(void *result, int count, char **values, char **names) {
  *(int *)result = atoi(values[0]);
  return 0;
}

/* Runs the SQL in an environment variable, and returns the number that it selects. */
static int execute(const char *variable) {
  int result = 0;
  must(-sqlite3_exec(database, getenv(variable), keep_first_column, &result, NULL));
  return result;
}

static int recover(void) {
  must(-sqlite3_open("store.db", &database));
  execute("SQL_SETUP");
  execute("pragmas");
  return execute("SQL_READ");
}

static void save(int version) { execute("SQL_SAVE"); }
