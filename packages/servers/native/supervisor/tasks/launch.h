/* Starts the server's main process. */
#pragma once

/* Leaves the process stopped on entry to execve. Fails if the machine forbids ptrace or seccomp. */
void launch_server(char **command);

/* Unpins the supervisor. Launching pins it and the server to one CPU, because cross-CPU wakeups are slower. */
void leave_processor(void);
