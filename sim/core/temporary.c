/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/temporary.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static const int signals[] = { SIGINT, SIGTERM, SIGHUP };
static struct sigaction previous[G_N_ELEMENTS(signals)];

static GSList *paths; /* changes only while the signals are blocked */
static pid_t owner;   /* workers inherit the list and the handler */

static void remove_tree(int parent, const char *name);

/* A signal handler must not call readdir(), which allocates memory. */
static void remove_entries(int directory)
{
    union {
        struct dirent64 aligned;
        char bytes[4096];
    } buffer;

    for (long size; (size = syscall(SYS_getdents64, directory, &buffer, sizeof buffer)) > 0;) {
        for (long at = 0; at < size;) {
            const struct dirent64 *entry = (const void *)(buffer.bytes + at);
            bool is_dot = strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0;
            if (!is_dot && unlinkat(directory, entry->d_name, 0) != 0)
                remove_tree(directory, entry->d_name);
            at += entry->d_reclen;
        }
    }
}

/* Follows no symbolic link. */
static void remove_tree(int parent, const char *name)
{
    enum { ATTEMPTS = 3 }; /* gnuplot may still create a file */
    for (int i = 0; i < ATTEMPTS; i++) {
        int directory = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        if (directory < 0)
            return;

        remove_entries(directory);
        close(directory);
        if (unlinkat(parent, name, AT_REMOVEDIR) == 0)
            return;
    }
}

static void restore_handlers(void)
{
    for (size_t i = 0; i < G_N_ELEMENTS(signals); i++)
        sigaction(signals[i], &previous[i], NULL);
}

/* Afterwards, the signal has the effect that it would have had. */
static void remove_all(int number)
{
    int cause = errno;
    for (const GSList *path = paths; path && getpid() == owner; path = path->next)
        remove_tree(AT_FDCWD, path->data);

    restore_handlers();
    (void)raise(number);
    errno = cause;
}

static sigset_t signal_set(void)
{
    sigset_t set;
    sigemptyset(&set);
    for (size_t i = 0; i < G_N_ELEMENTS(signals); i++)
        sigaddset(&set, signals[i]);
    return set;
}

static void install_handlers(void)
{
    struct sigaction action = { .sa_handler = remove_all, .sa_mask = signal_set(), .sa_flags = SA_RESTART };
    owner = getpid();

    for (size_t i = 0; i < G_N_ELEMENTS(signals); i++) {
        sigaction(signals[i], NULL, &previous[i]);
        if (previous[i].sa_handler != SIG_IGN) /* as under nohup */
            sigaction(signals[i], &action, NULL);
    }
}

char *temporary_directory_new(GError **error)
{
    sigset_t blocked = signal_set();
    sigset_t before;
    pthread_sigmask(SIG_BLOCK, &blocked, &before);

    g_autoptr(GError) why = NULL;
    char *path = g_dir_make_tmp("banyan-XXXXXX", &why);
    if (path && !paths)
        install_handlers();
    if (path)
        paths = g_slist_prepend(paths, path);
    pthread_sigmask(SIG_SETMASK, &before, NULL);

    if (!path)
        error_set(error, why->code == G_FILE_ERROR_NOSPC ? SIM_ERROR_DISK : SIM_ERROR_MACHINE, "%s", why->message);
    return path;
}

void temporary_directory_free(char *path)
{
    if (!path)
        return;
    remove_tree(AT_FDCWD, path);

    sigset_t blocked = signal_set();
    sigset_t before;
    pthread_sigmask(SIG_BLOCK, &blocked, &before);
    paths = g_slist_remove(paths, path);
    if (!paths)
        restore_handlers();
    pthread_sigmask(SIG_SETMASK, &before, NULL);

    g_free(path);
}
