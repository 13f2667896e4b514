/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The axis of every key in the registry has a title of its own. */
#include "report/stored/sweep_title.h"

#include <string.h>

#include "registry.h"
#include "scenario/sections.h"

/* `meanings` maps each title to the help text of its key.  A share has a unit on its axis, which a count lacks. */
static void add_keys(GHashTable *meanings, const SectionKind *section, const char *kind, const Param *params)
{
    for (const Param *param = params; param && param->type; param++) {
        g_autofree char *path = g_strconcat(section->name, section->named ? ".a." : ".", param->name, NULL);
        g_autofree char *words = sweep_title(path, kind, false);
        g_assert_cmpstr(words, !=, param->name);

        char *title = g_strconcat(words, param->type == PARAM_SHARE ? " (%)" : "", NULL);
        const char *other = g_hash_table_lookup(meanings, title);
        bool is_alias = g_str_has_prefix(param->help, "the same as");
        bool is_same = other && (g_str_has_prefix(param->help, other) || g_str_has_prefix(other, param->help));
        if (other && !is_alias && !is_same) {
            g_test_message("%s of %s shares the title '%s' with: %s", path, kind ? kind : "any kind", title, other);
            g_test_fail();
        }
        g_hash_table_insert(meanings, title, (gpointer)(other ? other : param->help));
    }
}

static void keys_of_different_meaning_have_different_titles(void)
{
    g_autoptr(GHashTable) meanings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (const SectionKind *section = section_kinds(); section->name; section++) {
        if (!section->affects_runs)
            continue;

        add_keys(meanings, section, NULL, section->params);
        const Category *category = section->kind ? category_of(section->name) : NULL;
        for (guint i = 0; category && category->variants[i]; i++)
            add_keys(meanings, section, category->variants[i]->name, category->variants[i]->params);
    }
    g_assert_cmpuint(g_hash_table_size(meanings), >, 500);
}

static void a_title_names_the_owner(void)
{
    static const struct {
        const char *path, *kind;
        bool names_section;
        const char *title;
    } rows[] = {
        { "protocol.timeout", "tree", false, "timeout of the tree protocol" },
        { "protocol.timeout", NULL, false, "timeout of the protocol" },
        { "overlay.detector-period", "ring", false, "detector period of the overlay" },
        { "failure.storm.fraction", "crash", true, "nodes crashed in storm" },
        { "failure.storm.until", "pause", true, "end time of the pause failure storm" },
        { "nodes.home.network.upload", NULL, false, "upload bandwidth per node in set home" },
        { "link.0-5.latency", NULL, false, "latency of link 0-5" },
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *title = sweep_title(rows[i].path, rows[i].kind, rows[i].names_section);
        g_assert_cmpstr(title, ==, rows[i].title);
    }
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/sweep_title/keys_of_different_meaning_have_different_titles",
                    keys_of_different_meaning_have_different_titles);
    g_test_add_func("/sweep_title/a_title_names_the_owner", a_title_names_the_owner);
    return g_test_run();
}
