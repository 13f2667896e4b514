/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A library for LD_PRELOAD that imitates another machine.  It affects only calls of the program, not of its libraries.
 *
 *     LARGE_PAGES=1    mmap() and mprotect() follow the rules of pages of 64 KiB
 *     NO_ROUTE=1       connect() fails with EHOSTUNREACH
 */
#include <dlfcn.h>
#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { PAGE = 65536 };

static bool applies(const char *variable, const void *caller)
{
    Dl_info info;
    return getenv(variable) && dladdr(caller, &info) && !strstr(info.dli_fname, ".so");
}

void *mmap(void *addr, size_t len, int prot, int flags, int fd, off_t offset)
{
    if (addr || fd >= 0 || !applies("LARGE_PAGES", __builtin_return_address(0)))
        return (void *)syscall(SYS_mmap, addr, len, prot, flags, fd, offset);
    long got = syscall(SYS_mmap, addr, len + 2 * PAGE, prot, flags, fd, offset);
    return got == -1 ? MAP_FAILED : (void *)((got + PAGE - 1) / PAGE * PAGE);
}

int mprotect(void *addr, size_t len, int prot)
{
    if (applies("LARGE_PAGES", __builtin_return_address(0))) {
        if ((uintptr_t)addr % PAGE)
            return errno = EINVAL, -1;
        len = (len + PAGE - 1) / PAGE * PAGE;
    }
    return (int)syscall(SYS_mprotect, addr, len, prot);
}

int connect(int fd, __CONST_SOCKADDR_ARG addr, socklen_t len)
{
    if (applies("NO_ROUTE", __builtin_return_address(0)))
        return errno = EHOSTUNREACH, -1;
    return (int)syscall(SYS_connect, fd, addr.__sockaddr__, len);
}
