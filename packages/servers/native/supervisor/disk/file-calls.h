/*
 * Lets barksim decide what happens to each call on /data. The server is held while barksim decides, and no
 * virtual time passes, so a call that goes ahead has the same result as one that wasn't reported.
 */
#pragma once

#include "files/paths.h"

/* What is reported in this request. */
extern enum file_reports file_reports;

/*
 * Call these before changing anything. They return HOLD until barksim has decided, and the handler then runs again.
 * After that, they return 0 or the error that the call must fail with. `new_path` is for renames and links.
 */
long report_path_call(const char *name, const struct path *path, const struct path *new_path);
long report_truncate(const struct path *path, off_t length);
long report_ftruncate(int fd, off_t length);
long report_sync(int fd);
long report_sync_of_all(void);
long report_read(int fd);
long report_write(int fd, off_t offset, size_t length);

/* Applies the payload of REQUEST_CONTINUE to the held call. */
void decide_call(struct call *call, const char *decision);
