/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What `banyan choose` adds to the sections that all contenders share. */
#include <glib/gstdio.h>
#include <unistd.h>

#include "analysis/choose/choice.h"

#define QUESTION \
    "[network]\nlatency = 50 ms\n[overlay]\nkind = ring\nnodes = 4\n[protocol]\nkind = flood\n" \
    "[workload w]\nkind = publish\nstart = 3 s\n[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n"

static Question *question_of(const char *text)
{
    g_autofree char *path = NULL;
    close(g_file_open_tmp("banyan-XXXXXX.ini", &path, NULL));
    g_assert_true(g_file_set_contents(path, text, -1, NULL));

    g_autoptr(GError) error = NULL;
    Question *question = stream_question_read(path, NULL, SHORT_IS_STREAM, &error);
    g_assert_no_error(error);
    g_assert_cmpint(g_unlink(path), ==, 0);
    return question;
}

static const char *shared_value(const Question *question, const char *key)
{
    const Entry *entry = ini_entry(question->common, "scenario", NULL, key);
    return entry ? entry->value : NULL;
}

static void expect_warmup(const char *text, const char *wanted)
{
    g_autoptr(Question) question = question_of(text);
    g_auto(Choice) choice = { 0 };
    g_assert_true(choice_prepare(&choice, question, CHOICE_COST, NULL));
    g_assert_cmpstr(shared_value(question, "warmup"), ==, wanted);
}

/* An added warm-up would replace that of a variant. */
static void the_warmup_ends_at_the_first_publication_unless_one_is_written(void)
{
    expect_warmup(QUESTION, "3 s");
    expect_warmup(QUESTION "[scenario]\nwarmup = 1 s\n", "1 s");
    expect_warmup(QUESTION "[variant a]\n[variant b]\nscenario.warmup = 1 s\n", NULL);
}

#define MODELS \
    "[process a]\nnode = 0\n[process b]\nnode = 1\n[rpc s]\nserver = a\n[rpc-client c]\nprocesses = b\nrpc = s\n"

static void rivals_settle_like_the_written_variants(void)
{
    g_autoptr(Question) unsettled = question_of(QUESTION MODELS);
    g_assert_cmpstr(shared_value(unsettled, "settle"), ==, "0 s");

    g_autoptr(Question) settled = question_of(QUESTION MODELS "[scenario]\nsettle = 2 s\n");
    g_assert_cmpstr(shared_value(settled, "settle"), ==, "2 s");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/question/warmup", the_warmup_ends_at_the_first_publication_unless_one_is_written);
    g_test_add_func("/question/settle", rivals_settle_like_the_written_variants);
    return g_test_run();
}
