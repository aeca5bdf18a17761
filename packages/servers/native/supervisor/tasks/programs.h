/*
 * Prepares a new program before its first instruction. Moves the program, its dynamic linker and its stack to fixed
 * addresses, and installs the supervisor's vDSO. Nothing has run yet, so the only pointers to fix are on the stack.
 */
#pragma once

#include "core/supervisor.h"

long on_execve(address_t name, address_t arguments, address_t environment);
