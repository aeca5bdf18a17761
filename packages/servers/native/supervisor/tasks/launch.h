/* Starts the main process of the server. */
#pragma once

/* Leaves the process at the entry of its execve. Fails if the machine forbids ptrace or seccomp. */
void launch_server(char **command);

/* From a launch until this, the supervisor and the server stay on one processor. Waking another one takes longer. */
void leave_processor(void);
