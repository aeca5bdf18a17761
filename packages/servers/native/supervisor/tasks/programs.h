/*
 * Prepares a new program before its first instruction. The program, its dynamic linker and its stack move to fixed
 * addresses, and it gets the vDSO of the supervisor. Nothing has run yet, so only the stack has pointers.
 */
#pragma once

#include "core/supervisor.h"

long on_execve(address_t name, address_t arguments, address_t environment);
