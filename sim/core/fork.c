/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/fork.h"

#include <unistd.h>

static pid_t (*fork_function)(void) = fork;

pid_t process_fork(void)
{
    return fork_function();
}

void process_fork_use(pid_t (*function)(void))
{
    fork_function = function;
}
