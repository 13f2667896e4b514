/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Every pair of a built-in overlay and protocol that a scenario accepts has words for both. */
#include <string.h>

#include "fail.h"
#include "core/phrase.h"
#include "scenario/effect/phrases.h"

/* Gives each required key a value that all overlays accept. */
static void append_keys(GString *text, const Overlay *overlay)
{
    for (const Param *param = overlay->variant.params; param && param->type; param++) {
        const char *value = param->type == PARAM_SHARE ? "10 %" : "4";
        if (!param->fallback)
            g_string_append_printf(text, "%s = %s\n", param->name, param->type == PARAM_FILE ? "links.edges" : value);
    }

    if (overlay->from_mesh && !params_find(overlay->variant.params, "degree"))
        g_string_append(text, "degree = 4\n");
    if (!overlay->nodes)
        g_string_append(text, "nodes = 32\n");
}

static Plan *plan_of(const Overlay *overlay, const Protocol *protocol)
{
    g_autoptr(GString) text =
        g_string_new("[network]\nlatency = 10 ms\nupload = 1 Gbit/s\n[workload w]\nkind = publish\n");
    g_string_append_printf(text, "[protocol]\nkind = %s\n[overlay]\nkind = %s\n", protocol->variant.name,
                           overlay->variant.name);
    append_keys(text, overlay);
    return plan_parse(text->str, text->len, "tests/released/0.7.0/pair.ini", NULL, NULL);
}

static bool describes(const VariantPhrases *all, const char *section)
{
    bool has_kind = false, has_words = false;
    for (guint i = 0; i < all->phrases->len; i++) {
        const Phrase *phrase = &g_array_index(all->phrases, Phrase, i);
        g_assert_null(strpbrk(phrase->text, "{|}"));
        if (strcmp(phrase->section, section) != 0)
            continue;

        has_kind |= g_str_has_prefix(phrase->keys, "kind");
        has_words |= *phrase->text != '\0';
    }
    return has_kind && has_words;
}

static void all_pairs_have_a_line(void)
{
    g_autoptr(GHashTable) described = g_hash_table_new(NULL, NULL);
    guint pairs = 0;
    for (guint o = 0; overlays[o]; o++) {
        for (guint p = 0; protocols[p]; p++) {
            g_autoptr(Plan) plan = plan_of(overlays[o], protocols[p]);
            if (!plan)
                continue;

            g_autofree char *json = phrases_json(plan);
            g_autoptr(GHashTable) variants = phrases_parse(json);
            const VariantPhrases *all = g_hash_table_lookup(variants, "default");
            if (!describes(all, "overlay") || !describes(all, "protocol"))
                test_fail_printf("%s on %s has only %s", protocols[p]->variant.name, overlays[o]->variant.name, json);
            g_hash_table_add(described, (gpointer)overlays[o]);
            g_hash_table_add(described, (gpointer)protocols[p]);
            pairs++;
        }
    }

    g_test_message("%u valid pairs", pairs);
    for (guint o = 0; overlays[o]; o++)
        if (!g_hash_table_contains(described, overlays[o]))
            test_fail_printf("no scenario of this test is valid for %s", overlays[o]->variant.name);
    for (guint p = 0; protocols[p]; p++)
        if (!g_hash_table_contains(described, protocols[p]))
            test_fail_printf("no scenario of this test is valid for %s", protocols[p]->variant.name);
}

static void failures_and_networks_have_a_phrase(void)
{
    static const char *const sections[] = { "failure", "network" };
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++)
        for (const Variant *const *kind = category_of(sections[i])->variants; *kind; kind++)
            if (!kind_phrase(*kind))
                test_fail_printf("the %s %s has no phrase", sections[i], (*kind)->name);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/phrases/all pairs have a line", all_pairs_have_a_line);
    g_test_add_func("/phrases/failures and networks have a phrase", failures_and_networks_have_a_phrase);
    return g_test_run();
}
