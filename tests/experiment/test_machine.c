/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The limits of other machines, as files below a temporary directory; and workers that outgrow the memory. */
#include "experiment/workers/machine.h"

#include <glib/gstdio.h>
#include <sched.h>
#include <string.h>

#include "core/error.h"
#include "experiment/workers/pool.h"

/* `files` has a path and a text for each file, and ends with NULL. */
static void imitate(const char *const *files, void (*check)(void))
{
    g_autofree char *root = g_dir_make_tmp("banyan-XXXXXX", NULL);
    for (const char *const *file = files; *file; file += 2) {
        g_autofree char *path = g_build_filename(root, file[0], NULL), *directory = g_path_get_dirname(path);
        g_assert_cmpint(g_mkdir_with_parents(directory, 0700), ==, 0);
        g_assert_true(g_file_set_contents_full(path, file[1], -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    }
    machine_root = root;
    check();
    machine_root = "";
    for (const char *const *file = files; *file; file += 2) {
        g_autofree char *path = g_build_filename(root, file[0], NULL);
        while (strlen(path) >= strlen(root) && g_remove(path) == 0)
            *strrchr(path, '/') = '\0';
    }
}

#define MEMINFO "proc/meminfo", "MemTotal:       9000000 kB\nMemAvailable:   8000000 kB\n"
#define FILES(...) ((const char *const[]){ MEMINFO, __VA_ARGS__, NULL })

static void has_700_bytes(void)
{
    g_assert_cmpuint(machine_free_memory(), ==, 700);
}
static void has_all_memory(void)
{
    g_assert_cmpuint(machine_free_memory(), ==, 8000000ull * 1024);
}
static void has_6_mib(void)
{
    g_assert_cmpuint(machine_free_memory(), ==, 6 << 20);
}
static void has_one_core(void)
{
    g_assert_cmpuint(machine_cores(), ==, 1);
}

static void the_file_cache_is_free(void)
{
    imitate(FILES("sys/fs/cgroup/memory.max", "1000\n", "sys/fs/cgroup/memory.current", "990\n",
                  "sys/fs/cgroup/memory.stat", "anon 300\nfile 690\ninactive_file 600\nactive_file 90\n"),
            has_700_bytes);
    imitate(FILES("sys/fs/cgroup/memory.max", "max\n", "sys/fs/cgroup/memory.current", "990\n"), has_all_memory);
}

static void the_own_group_and_its_parents_count(void)
{
    imitate(FILES("proc/self/cgroup", "0::/slurm/job_7/step_0\n", "sys/fs/cgroup/slurm/job_7/step_0/memory.max",
                  "max\n", "sys/fs/cgroup/slurm/job_7/memory.max", "800\n", "sys/fs/cgroup/slurm/job_7/memory.current",
                  "100\n", "sys/fs/cgroup/slurm/memory.max", "5000\n"),
            has_700_bytes);
    imitate(FILES("proc/self/cgroup", "5:cpu,cpuacct:/other\n4:memory:/job\n",
                  "sys/fs/cgroup/memory/job/memory.limit_in_bytes", "1000\n",
                  "sys/fs/cgroup/memory/job/memory.usage_in_bytes", "500\n", "sys/fs/cgroup/memory/job/memory.stat",
                  "inactive_file 1\ntotal_inactive_file 200\n"),
            has_700_bytes);
}

static void the_variables_of_slurm_count(void)
{
    g_setenv("SLURM_MEM_PER_CPU", "2", TRUE);
    g_setenv("SLURM_CPUS_ON_NODE", "3", TRUE);
    imitate((const char *const[]){ MEMINFO, NULL }, has_6_mib);
    g_unsetenv("SLURM_MEM_PER_CPU");
}

static void quota_and_affinity_limit_the_cores(void)
{
    imitate(FILES("proc/self/cgroup", "0::/job\n", "sys/fs/cgroup/job/cpu.max", "50000 100000\n"), has_one_core);
    imitate(FILES("proc/self/cgroup", "3:cpu,cpuacct:/job\n", "sys/fs/cgroup/cpu/job/cpu.cfs_quota_us", "100000\n",
                  "sys/fs/cgroup/cpu/job/cpu.cfs_period_us", "100000\n"),
            has_one_core);
    cpu_set_t before, one;
    g_assert_cmpint(sched_getaffinity(0, sizeof before, &before), ==, 0);
    CPU_ZERO(&one);
    CPU_SET(sched_getcpu(), &one);
    g_assert_cmpint(sched_setaffinity(0, sizeof one, &one), ==, 0);
    has_one_core();
    g_assert_cmpint(sched_setaffinity(0, sizeof before, &before), ==, 0);
}

/* ---- workers ---- */

enum { JOBS = 3, LIMIT_MIB = 160 };

typedef struct {
    size_t mib[JOBS];
    uint64_t given;
    bool succeeded[JOBS], outgrown[JOBS];
} Jobs;

/* Takes memory and keeps it for a while.  A job that is too large for the machine waits until it is stopped. */
static RunResult *take_memory(void *data, uint64_t job, GError **error)
{
    size_t mib = ((const Jobs *)data)->mib[job];
    g_autofree char *memory = g_malloc((mib << 20) + 1);
    for (size_t at = 0; at < mib << 20; at += 4096)
        ((volatile char *)memory)[at] = 1;
    g_usleep(mib > LIMIT_MIB ? 60 * G_USEC_PER_SEC : mib ? G_USEC_PER_SEC / 2 : 0);
    return result_new();
}

static bool next(void *data, uint64_t *job)
{
    *job = ((Jobs *)data)->given++;
    return *job < JOBS;
}

static PoolVerdict done(void *data, uint64_t job, const RunResult *result, const GError *failure, GError **error)
{
    Jobs *jobs = data;
    jobs->succeeded[job] = result != NULL;
    jobs->outgrown[job] = failure && failure->code == SIM_ERROR_MACHINE && strstr(failure->message, "outgrew");
    return POOL_CONTINUE;
}

static void work_on(Jobs *jobs)
{
    g_setenv("SLURM_MEM_PER_NODE", "160", TRUE);
    g_assert_true(
        pool_run(&(Pool){ .workers = 2, .data = jobs, .work = take_memory, .next = next, .done = done }, NULL));
    g_unsetenv("SLURM_MEM_PER_NODE");
}

static void only_the_run_that_is_too_large_fails(void)
{
    Jobs jobs = { .mib = { 0, LIMIT_MIB + 10, 0 } };
    work_on(&jobs);
    g_assert_true(jobs.succeeded[0] && jobs.outgrown[1] && jobs.succeeded[2]);
}

static void runs_that_fit_alone_take_turns(void)
{
    Jobs jobs = { .mib = { 80, 80, 0 } };
    work_on(&jobs);
    g_assert_true(jobs.succeeded[0] && jobs.succeeded[1] && jobs.succeeded[2]);
}

#define CASE(name) g_test_add_func("/machine/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_unsetenv("SLURM_MEM_PER_NODE");
    g_unsetenv("SLURM_MEM_PER_CPU");
    CASE(the_file_cache_is_free);
    CASE(the_own_group_and_its_parents_count);
    CASE(the_variables_of_slurm_count);
    CASE(quota_and_affinity_limit_the_cores);
    CASE(only_the_run_that_is_too_large_fails);
    CASE(runs_that_fit_alone_take_turns);
    return g_test_run();
}
