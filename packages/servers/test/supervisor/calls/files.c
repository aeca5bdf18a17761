/* Files. Included by ../calls.c. */

CASE(files) {
  int fd = SHOW(open("a", O_RDWR | O_CREAT | O_EXCL | O_DSYNC, 0600));
  SHOW(open("a", O_RDWR | O_CREAT | O_EXCL, 0600));
  SHOW(writev(fd, (struct iovec[]){{"ab", 2}, {"cd", 2}}, 2));
  SHOW(pwrite(fd, "X", 1, 1));
  SHOW(lseek(fd, 0, SEEK_SET));
  SHOW(fcntl(fd, F_SETFL, O_APPEND));
  SHOW(write(fd, "e", 1));
  SHOW(fsync(fd));
  SHOW(read(open("a", O_RDONLY), text, sizeof text));
  puts(text);
  SHOW(write(open("a", O_RDONLY), "f", 1));
  SHOW(posix_fallocate(open("a", O_RDWR), 0, 10000));
  SHOW(fstat(fd, &status), status.st_size);
  SHOW(truncate("a", 2), stat("a", &status), status.st_size);
  SHOW(fchmod(fd, 0640), stat("a", &status), status.st_mode);
  SHOW(status.st_uid == geteuid());
  SHOW(umask(027), fstat(creat("b", 0777), &status), status.st_mode);
  SHOW(unlink("a"), fstat(fd, &status), status.st_nlink);
  SHOW(write(open("/dev/null", O_WRONLY | O_TRUNC), "g", 1));
}

CASE(paths) {
  SHOW(mkdir("a", 0700), mkdir("a/b/", 0700));
  SHOW(mkdir("a", 0700));
  SHOW(mkdir("x/y", 0700));
  SHOW(symlink("a/b", "link"), creat("link/../file", 0600));
  SHOW(access("a//./file", R_OK));
  SHOW(access("a/file/", F_OK));
  SHOW(access("a/file/..", F_OK));
  SHOW(access("", F_OK));
  SHOW(open("link", O_NOFOLLOW));
  SHOW(symlink("loop", "loop"), open("loop", O_RDONLY));
  SHOW(symlink("new", "dangling"), creat("dangling", 0600), access("new", F_OK));
  SHOW(readlink("link", text, 2));
  SHOW(readlink("a", text, sizeof text));
  SHOW(symlink(realpath("a", NULL), "absolute"), access("absolute/file", F_OK));
  int folder = open("a", O_DIRECTORY);
  SHOW(rename("a", "c"), linkat(folder, "file", folder, "b/twin", 0));
  SHOW(stat("c/file", &status), status.st_nlink);
  SHOW(renameat2(folder, "file", AT_FDCWD, "new", RENAME_NOREPLACE));
  SHOW(rmdir("c"));
  SHOW(unlink("c"));
  SHOW(fchdir(folder), chdir("b"), unlink("twin"));
  puts(strrchr(getcwd(text, sizeof text), '/'));
  SHOW(strcmp(realpath("/proc/self/cwd", NULL), text));
  SHOW(chdir("/../.."), strcmp(getcwd(text, sizeof text), "/"));
  SHOW(access("usr", F_OK));
}

static int count_entries(DIR *folder) {
  int count = 0;
  while (readdir(folder) != NULL) count += 1;
  return count;
}

CASE(directories) {
  for (int i = 0; i < 200; i += 1) {
    sprintf(text, "%0200d", i);
    symlink("target", text);
  }
  DIR *folder = opendir(".");
  readdir(folder);
  long position = telldir(folder);
  SHOW(count_entries(folder));
  SHOW(seekdir(folder, position), count_entries(folder));
  rewinddir(folder);
  for (struct dirent *entry; (entry = readdir(folder)) != NULL;) unlink(entry->d_name);
  SHOW(rewinddir(folder), count_entries(folder));
}

CASE(locks) {
  int fd = creat("a", 0600);
  struct flock lock = {.l_type = F_WRLCK};
  SHOW(flock(fd, LOCK_EX));
  SHOW(fcntl(fd, F_SETLK, &lock));
  pipe(ends);
  pid_t child = fork();
  if (child == 0) {
    SHOW(flock(open("a", O_RDWR), LOCK_EX | LOCK_NB));
    SHOW(fcntl(fd, F_GETLK, &lock), lock.l_pid == getppid());
    write(ends[1], "", 1);
    exit(SHOW(fcntl(fd, F_SETLKW, &lock)));
  }
  read(ends[0], text, 1);
  usleep(1000);
  SHOW(close(fd), status_of(child));
}

CASE(descriptors) {
  pipe2(ends, O_CLOEXEC);
  int copy = SHOW(dup(ends[1]));
  SHOW(fcntl(copy, F_GETFD));
  SHOW(fcntl(copy, F_DUPFD_CLOEXEC, 20));
  SHOW(fcntl(20, F_GETFD));
  SHOW(dup2(20, 20));
  SHOW(dup2(99, 20));
  SHOW(ioctl(20, FIONBIO, &(int){1}), fcntl(copy, F_GETFL));
  SHOW(close(ends[1]), close(copy), events_of(ends[0], 0));
  SHOW(dup2(0, 20), events_of(ends[0], 0));
  SHOW(close(copy));
  SHOW(events_of(copy, 0));
  SHOW(isatty(ends[0]));
}

CASE(failing_writes) {
  int fd = open("a", O_RDWR | O_CREAT, 0600), page = getpagesize();
  SHOW(syscall(SYS_write, fd, NULL, 1));
  SHOW(syscall(SYS_write, fd, text, -1L));
  SHOW(pwrite(fd, "ab", 2, INT64_MAX));
  SHOW(fallocate(fd, 0, INT64_MAX, 1));
  char *half = mmap(NULL, 2 * page, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  munmap(half + page, page);
  SHOW(write(fd, half, 2 * page) < 2 * page);
}

CASE(mapped_files) {
  int fd = open("a", O_RDWR | O_CREAT, 0600);
  ftruncate(fd, 1 << 30);
  char *mapped = mmap(NULL, 1 << 30, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  strcpy(mapped + 4094, "across");
  mapped[1 << 29] = 1;
  SHOW(msync(mapped + 100, 1, MS_SYNC));
  SHOW(pwrite(fd, "R", 1, 4096), fsync(fd));
  SHOW(ftruncate(fd, 4098), pread(fd, text, sizeof text, 4094));
  puts(text);
}
