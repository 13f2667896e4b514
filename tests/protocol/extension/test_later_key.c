/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A key that GossipSub gets in a later release yields to an extension's key of the same name. */
#include "core/facts.h"
#include "protocol/gossipsub/config.h"
#include "protocol/gossipsub/extension.h"

static const Param params[] = { { "idontwant-size", PARAM_COUNT, 0, "1", 0, 0, "the plug-in's own key", NULL },
                                PARAM_END };

static const Protocol mine = { .variant = { .name = "mine", .params = params, .config_size = sizeof(uint32_t) } };
EXTENDS_GOSSIPSUB(mine, .forward = NULL)

static void own_key_wins_only_over_a_later_key(void)
{
    g_autoptr(GError) error = NULL;
    g_assert_null(extension_join(&mine.variant, &error));
    g_assert_nonnull(strstr(error->message, "idontwant-size"));

    static const KeyFact later = { "idontwant-size", KEY_SINCE, "9.0.0" };
    key_facts_add(gossipsub_params, &later, 1);
    const Variant *kind = extension_join(&mine.variant, NULL);
    g_assert_false(extension_inherits_key(kind, "idontwant-size"));
    g_assert_true(extension_inherits_key(kind, "d"));

    Faults *faults = faults_new("test.ini");
    Keys *keys = keys_new(faults, "protocol", 1, ".");
    keys_add(keys, "kind", "mine", 2);
    keys_add(keys, "idontwant-size", "7", 3);
    g_autofree Config *config = g_malloc0(kind->config_size);
    params_fill(kind->params, keys, config);
    kind->check(config, keys);

    g_assert_cmpuint(faults_count(faults), ==, 0);
    g_assert_cmpuint(*(const uint32_t *)(const void *)config, ==, 7);
    g_assert_cmpuint(config->idontwant_size, ==, 1024);

    params_clear(kind->params, config);
    keys_free(keys);
    faults_free(faults);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/gossipsub/extension/later-key", own_key_wins_only_over_a_later_key);
    return g_test_run();
}
