/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "experiment/workers/machine.h"

#include <glib.h>
#include <math.h>
#include <sched.h>
#include <string.h>
#include <sys/resource.h>

#define UNKNOWN UINT64_MAX

const char *machine_root = "";

/* Returns the number that follows `label` at the start of a line; with the label "", the first number of the file.
 * Returns UNKNOWN if there is none, for example in a file with the text "max" or "-1". */
static uint64_t number_in(const char *directory, const char *file, const char *label)
{
    g_autofree char *path = g_strconcat(machine_root, directory, "/", file, NULL), *text = NULL;
    if (!g_file_get_contents(path, &text, NULL, NULL)) return UNKNOWN;
    const char *line = text;
    while (line && !g_str_has_prefix(line, label)) line = strchr(line, '\n') ? strchr(line, '\n') + 1 : NULL;
    if (!line) return UNKNOWN;
    line += strlen(label);
    line += strspn(line, " \t");
    return g_ascii_isdigit(*line) ? g_ascii_strtoull(line, NULL, 10) : UNKNOWN;
}

static uint64_t or_zero(uint64_t number) { return number == UNKNOWN ? 0 : number; }
static uint64_t minus(uint64_t all, uint64_t part) { return all == UNKNOWN ? all : all - MIN(all, part); }

/* Adds the directory of a control group, and those of its parents. */
static void add_with_parents(GPtrArray *directories, const char *mount, char *group)
{
    for (char *slash; (slash = strrchr(group, '/')); *slash = '\0')
        if (slash[1] && !strstr(group, "/..")) g_ptr_array_add(directories, g_strconcat(mount, group, NULL));
}

/* Returns the directories of all control groups that can limit this process with `controller`. */
static GPtrArray *control_groups(const char *controller)
{
    static const char unified[] = "/sys/fs/cgroup";
    g_autofree char *path = g_strconcat(machine_root, "/proc/self/cgroup", NULL), *text = NULL;
    g_autofree char *separate = g_strconcat(unified, "/", controller, NULL);
    GPtrArray *directories = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(directories, g_strdup(unified));
    g_ptr_array_add(directories, g_strdup(separate));
    g_auto(GStrv) lines = g_strsplit(g_file_get_contents(path, &text, NULL, NULL) ? text : "", "\n", -1);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) fields = g_strsplit(*line, ":", 3);           /* number, controllers, group */
        if (g_strv_length(fields) < 3) continue;
        g_auto(GStrv) controllers = g_strsplit(fields[1], ",", -1);
        if (!*controllers) add_with_parents(directories, unified, fields[2]);
        else if (g_strv_contains((const char *const *)controllers, controller))
            add_with_parents(directories, separate, fields[2]);
    }
    return directories;
}

/* ---- memory ---- */

static uint64_t free_in_group(const char *group)
{
    static const struct { const char *limit, *used, *cache[2]; } versions[] = {
        { "memory.max", "memory.current", { "inactive_file ", "active_file " } },
        { "memory.limit_in_bytes", "memory.usage_in_bytes", { "total_inactive_file ", "total_active_file " } },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(versions); i++) {
        uint64_t limit = number_in(group, versions[i].limit, "");
        if (limit == UNKNOWN) continue;
        uint64_t used = or_zero(number_in(group, versions[i].used, ""));
        for (int c = 0; c < 2; c++) used = minus(used, or_zero(number_in(group, "memory.stat", versions[i].cache[c])));
        return minus(limit, used);
    }
    return UNKNOWN;
}

static uint64_t number_of_variable(const char *name)
{
    const char *text = g_getenv(name);
    guint64 number;
    return text && g_ascii_string_to_unsigned(text, 10, 0, UINT32_MAX, &number, NULL) ? number : 0;
}

/* Slurm can enforce the memory of a job without a control group.  Its variables are in MiB; 0 means no limit. */
static uint64_t slurm_memory(void)
{
    uint64_t mib = number_of_variable("SLURM_MEM_PER_NODE");
    if (!mib) mib = number_of_variable("SLURM_MEM_PER_CPU") * number_of_variable("SLURM_CPUS_ON_NODE");
    return mib && mib <= UINT32_MAX ? mib << 20 : UNKNOWN;
}

uint64_t machine_free_memory(void)
{
    uint64_t kib = number_in("/proc", "meminfo", "MemAvailable:"), least = slurm_memory();
    if (kib != UNKNOWN) least = MIN(least, kib << 10);
    g_autoptr(GPtrArray) groups = control_groups("memory");
    for (guint i = 0; i < groups->len; i++) {
        uint64_t own = free_in_group(groups->pdata[i]);
        least = MIN(least, own);
    }
    return least;
}

uint64_t machine_process_memory(void)
{
    static const struct { int resource; const char *used; } limits[] = {
        { RLIMIT_AS, "VmSize:" }, { RLIMIT_DATA, "VmData:" },
    };
    uint64_t least = machine_free_memory();
    for (size_t i = 0; i < G_N_ELEMENTS(limits); i++) {
        struct rlimit limit;
        if (getrlimit(limits[i].resource, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY) continue;
        uint64_t rest = minus(limit.rlim_cur, or_zero(number_in("/proc/self", "status", limits[i].used)) << 10);
        least = MIN(least, rest);
    }
    return least;
}

uint64_t machine_used_memory(pid_t process)
{
    g_autofree char *directory = g_strdup_printf("/proc/%d", (int)process);
    return or_zero(number_in(directory, "status", "RssAnon:")) << 10;
}

/* ---- cores ---- */

static unsigned cores_of_affinity(void)
{
    enum { CORES_MOST = 1 << 16 };
    size_t size = CPU_ALLOC_SIZE(CORES_MOST);
    g_autofree cpu_set_t *allowed = g_malloc0(size);
    return sched_getaffinity(0, size, allowed) == 0 ? (unsigned)CPU_COUNT_S(size, allowed) : g_get_num_processors();
}

/* Returns the quota of a control group in cores; infinity if it has none. */
static double cores_of_group(const char *group)
{
    uint64_t quota = number_in(group, "cpu.max", ""), period;
    if (quota != UNKNOWN) {
        g_autofree char *first = g_strdup_printf("%" G_GUINT64_FORMAT " ", quota);
        period = number_in(group, "cpu.max", first);
    } else {
        quota = number_in(group, "cpu.cfs_quota_us", "");
        period = number_in(group, "cpu.cfs_period_us", "");
    }
    return quota == UNKNOWN || !or_zero(period) ? INFINITY : ceil((double)quota / (double)period);
}

unsigned machine_cores(void)
{
    double cores = cores_of_affinity();
    g_autoptr(GPtrArray) groups = control_groups("cpu");
    for (guint i = 0; i < groups->len; i++) cores = fmin(cores, cores_of_group(groups->pdata[i]));
    return (unsigned)fmax(cores, 1);
}

/* ---- open files ---- */

unsigned machine_connections(unsigned wanted)
{
    enum { OTHERS = 64 };       /* files of the database, of MPI and of other libraries */
    struct rlimit limit;
    rlim_t needed = (rlim_t)wanted + OTHERS;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= needed) return wanted;
    struct rlimit raised = { MIN(needed, limit.rlim_max), limit.rlim_max };
    if (setrlimit(RLIMIT_NOFILE, &raised) == 0) limit = raised;
    return limit.rlim_cur > OTHERS ? (unsigned)(limit.rlim_cur - OTHERS) : 1;
}
