/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "dataset/profile.h"

#include <math.h>
#include <string.h>

enum { SECONDS_MOST = 2000000000 };         /* longest time in a profile: 63 years */

struct Profile {
    GArray *steps;              /* array of ProfileStep; only `from` and `value` are set */
    SimTime period;             /* time after which the profile starts again, ns; 0: never */
};

/* The times in the lines LOOPAFTER and PERIODICITY; -1 if the line is missing. */
typedef struct { SimTime after, period; } Loop;

static bool read_time(const Text *text, const char *field, SimTime *out, GError **error)
{
    double seconds;
    if (!text_number(text, field, "time", &seconds, error)) return false;
    if (seconds < 0 || seconds > SECONDS_MOST)
        return text_fault(text, SIM_ERROR_RANGE, error, "time '%s' is out of range; use 0 to %d s", field,
                          SECONDS_MOST);
    *out = (SimTime)llround(seconds * 1e9);
    return true;
}

static bool read_line(const Text *text, Profile *profile, Loop *loop, char *line, GError **error)
{
    char *fields[2];
    GArray *steps = profile->steps;
    ProfileStep step = { 0 }, *last = steps->len ? &g_array_index(steps, ProfileStep, steps->len - 1) : NULL;
    if (g_str_has_prefix(line, "STOCHASTIC"))
        return text_fault(text, SIM_ERROR_SYNTAX, error, "random profiles are not supported; write fixed times");
    if (text_fields(line, fields, 2) != 2)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "wrong line; write 'TIME VALUE'");
    if (strcmp(fields[0], "LOOPAFTER") == 0) return read_time(text, fields[1], &loop->after, error);
    if (strcmp(fields[0], "PERIODICITY") == 0) return read_time(text, fields[1], &loop->period, error);
    if (!read_time(text, fields[0], &step.from, error) || !text_number(text, fields[1], "value", &step.value, error))
        return false;
    if (step.value < 0)
        return text_fault(text, SIM_ERROR_RANGE, error, "value '%s' is out of range; use 0 or more", fields[1]);
    if (last && step.from < last->from)
        return text_fault(text, SIM_ERROR_RANGE, error, "time '%s' is before the previous line; sort the lines",
                          fields[0]);
    if (last && step.from == last->from) last->value = step.value;
    else g_array_append_val(steps, step);
    return true;
}

/* Sets the period of the profile.  LOOPAFTER counts from the last line, PERIODICITY from the start of the profile. */
static bool set_period(const Text *text, Profile *profile, const Loop *loop, GError **error)
{
    SimTime last = g_array_index(profile->steps, ProfileStep, profile->steps->len - 1).from;
    if (loop->after < 0 && loop->period < 0) return true;
    if (loop->after >= 0 && loop->period >= 0)
        return text_fault(text, SIM_ERROR_SYNTAX, error, "LOOPAFTER conflicts with PERIODICITY; remove one of them");
    profile->period = loop->period >= 0 ? loop->period : last + loop->after;
    if (profile->period < last)
        return text_fault(text, SIM_ERROR_RANGE, error, "PERIODICITY is shorter than the profile; use a longer time");
    if (profile->period >= profile->steps->len * SIM_MS) return true;
    return text_fault(text, SIM_ERROR_RANGE, error, "%s is too short; use at least 1 ms for each line of the profile",
                      loop->period >= 0 ? "PERIODICITY" : "LOOPAFTER");
}

Profile *profile_read(Text *text, GError **error)
{
    g_autoptr(Profile) profile = g_new0(Profile, 1);
    Loop loop = { -1, -1 };
    profile->steps = g_array_new(FALSE, FALSE, sizeof(ProfileStep));
    for (char *line; (line = text_data_line(text)); )
        if (*line != '%' && !read_line(text, profile, &loop, line, error)) return NULL;
    if (!profile->steps->len) return text_fault(text, SIM_ERROR_SYNTAX, error, "no lines 'TIME VALUE' found"), NULL;
    return set_period(text, profile, &loop, error) ? g_steal_pointer(&profile) : NULL;
}

Profile *profile_load(const char *path, GError **error)
{
    g_auto(Text) text = { 0 };
    return text_open(&text, path, error) ? profile_read(&text, error) : NULL;
}

void profile_free(Profile *profile)
{
    if (!profile) return;
    g_array_unref(profile->steps);
    g_free(profile);
}

uint32_t profile_length(const Profile *profile) { return profile->steps->len; }
SimTime profile_period(const Profile *profile) { return profile->period; }

bool profile_above_zero(const Profile *profile)
{
    for (guint i = 0; i < profile->steps->len; i++)
        if (g_array_index(profile->steps, ProfileStep, i).value <= 0) return false;
    return true;
}

static SimTime starts(const Profile *profile, uint64_t i)
{
    uint64_t round = i / profile->steps->len;
    SimTime from = g_array_index(profile->steps, ProfileStep, i % profile->steps->len).from;
    if (round && round > (uint64_t)(SIM_NEVER - from - 1) / (uint64_t)profile->period) return SIM_NEVER;
    return from + (SimTime)round * profile->period;
}

bool profile_step(const Profile *profile, uint64_t i, ProfileStep *step)
{
    if (!profile->period && i >= profile->steps->len) return false;
    bool last = !profile->period && i + 1 == profile->steps->len;
    *step = (ProfileStep){ starts(profile, i), last ? SIM_NEVER : starts(profile, i + 1),
                           g_array_index(profile->steps, ProfileStep, i % profile->steps->len).value };
    return step->from != SIM_NEVER;
}
