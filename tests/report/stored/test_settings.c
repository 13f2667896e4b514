/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Stored results have the settings with which they ran, under the present names of the keys. */
#include "report/described.h"
#include "report/stored/settings.h"
#include "scenario/ini.h"

#define FLOOD "[protocol]; kind = flood;"
#define ATTACK "[failure f]; kind = attack;"
#define RUN "messages: 1" META("fallbacks", "{}")
#define CONNECTED META("defaults", "{\"a\": {\"{}\": {\"protocol\": {\"over\": \"connection\"}}}}")
#define LOSSY "messages: 1" META("fallbacks", "{\"network\": {\"loss\": \"30 %\"}}")

static void describe_settings(Samples *samples, GString *out)
{
    const Ini *settings = settings_of(samples, (RowId){ 0, 0 });
    for (guint s = 0; s < settings->sections->len; s++) {
        const Section *section = settings->sections->pdata[s];
        for (guint i = 0; i < section->entries->len; i++)
            g_string_append_printf(out, "%s = %s|", entry_at(section, i)->key, entry_at(section, i)->value);
    }
}

static void a_stored_default_fills_only_a_missing_key(void)
{
    static const Described rows[] = {
        { "[network]; latency = 1 ms;" LOSSY, "latency = 1 ms|loss = 30 %|" },
        { "[network]; loss = 5 %;" LOSSY, "loss = 5 %|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_settings);
}

static void an_automatic_transport_is_the_one_that_ran(void)
{
    static const Described rows[] = {
        { FLOOD "over = auto;" RUN CONNECTED, "kind = flood|over = connection|" },
        { FLOOD "over = auto;" RUN, "kind = flood|" },
        { FLOOD "over = stream;" RUN, "kind = flood|over = stream|" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_settings);
}

static void a_former_key_has_its_present_name(void)
{
    static const Described rows[] = {
        { ATTACK "budget = 20 %;" RUN, "kind = attack|fraction = 20 %|" },
        { ATTACK "budget = 20 %; fraction = 30 %;" RUN, "kind = attack|fraction = 20 %|" },
        { ATTACK "[variant a]; failure.f.budget = 20 %;" RUN, "kind = attack|fraction = 20 %|" },
        { "[zmq z]; process = p;" RUN, "processes = p|*" },
        { "[socket-server s]; process = p;" RUN, "process = p|*" },
    };
    EACH_ROW (row, rows)
        check_description(row, describe_settings);
}

#define CASE(name) g_test_add_func("/settings/" #name, name)

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    CASE(a_stored_default_fills_only_a_missing_key);
    CASE(an_automatic_transport_is_the_one_that_ran);
    CASE(a_former_key_has_its_present_name);
    return g_test_run();
}
