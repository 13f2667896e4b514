/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/fork.h"

#include <unistd.h>

static pid_t (*chosen)(void) = fork;

pid_t process_fork(void)
{
    return chosen();
}
void process_fork_use(pid_t (*function)(void))
{
    chosen = function;
}
