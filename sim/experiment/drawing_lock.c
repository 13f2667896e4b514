/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A directory can only get read locks.  So each side raises a flag, which is a read lock on its own byte, and then looks
 * for the flag of the other side, as in Dekker's algorithm.  The commands that draw give way. */
#include "experiment/drawing_lock.h"

#include <fcntl.h>
#include <unistd.h>

#include "core/error.h"

typedef enum { FLAG_DRAWING, FLAG_REPLACING } Flag;

enum { WAIT_FOR_DRAWING_S = 10, WAIT_FOR_REPLACING_S = 60, POLL_US = 20000 };

static void flag_set(DrawingLock lock, Flag flag, bool raised)
{
    struct flock byte = { .l_type = raised ? F_RDLCK : F_UNLCK, .l_whence = SEEK_SET, .l_start = flag, .l_len = 1 };
    (void)fcntl(lock, F_OFD_SETLK, &byte);
}

static bool others_have_raised(DrawingLock lock, Flag flag)
{
    struct flock byte = { .l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = flag, .l_len = 1 };
    return fcntl(lock, F_OFD_GETLK, &byte) == 0 && byte.l_type != F_UNLCK;
}

/* Returns false if the other side still has its flag after so many seconds. */
static bool acquire(DrawingLock *lock, const char *directory, Flag own, int seconds)
{
    *lock = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*lock < 0)
        return true;

    gint64 deadline = g_get_monotonic_time() + (gint64)seconds * G_USEC_PER_SEC;
    for (; g_get_monotonic_time() < deadline; g_usleep(POLL_US)) {
        flag_set(*lock, own, true);
        if (!others_have_raised(*lock, own == FLAG_DRAWING ? FLAG_REPLACING : FLAG_DRAWING))
            return true;
        if (own == FLAG_DRAWING)
            flag_set(*lock, own, false);
    }

    drawing_unlock(lock);
    return false;
}

bool drawing_lock_share(DrawingLock *lock, const char *results, GError **error)
{
    bool is_file = g_file_test(results, G_FILE_TEST_IS_REGULAR);
    g_autofree char *directory = is_file ? g_path_get_dirname(results) : g_strdup(results);
    return acquire(lock, directory, FLAG_DRAWING, WAIT_FOR_REPLACING_S) ||
           error_set(error, SIM_ERROR_RESULT,
                     "%s: another command is replacing these results; try again when it has ended", directory);
}

bool drawing_lock_exclude(DrawingLock *lock, const char *directory, GError **error)
{
    return acquire(lock, directory, FLAG_REPLACING, WAIT_FOR_DRAWING_S) ||
           error_set(error, SIM_ERROR_RESULT,
                     "%s: another command is still drawing or reading these results; try again when it has ended",
                     directory);
}

void drawing_unlock(DrawingLock *lock)
{
    if (*lock >= 0)
        close(*lock);
    *lock = DRAWING_LOCK_NONE;
}
