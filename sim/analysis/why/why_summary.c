/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "analysis/why/why_summary.h"

#include "analysis/replay.h"

void why_add_causes(Document *document, const MissTable *table)
{
    const WhyQuestion question = { .node = NODE_NONE, .publication = PUBLICATION_NONE };
    miss_table_add(document, table, &question);
    gap_table_add(document, table, &question);
}

void why_add_example(Document *document, const MissTable *table, Samples *samples, Trials *trials, WhyMemo *memo)
{
    WhyRun run = replay_choose_stored(samples, table->plan, VARIANT_ALL, table->point);
    const Mechanisms *known = miss_table_find(table, &run);
    bool has_miss = known && mechanisms_missed(known) > 0;
    if (!has_miss && !miss_table_worst(table, &run))
        return;

    WhyQuestion question = { NODE_NONE, PUBLICATION_NONE, .scope = WHY_EXAMPLE, .untimed = true, .memo = memo };
    replay_recall(samples, &run, memo);
    trials_step(trials, STEP_CAUSES, 0);
    g_autoptr(Why) why = replay_why(&run, &question, trials, NULL);
    trials_wipe(trials);

    if (why && why->story && (double)why->missed == replay_stored_misses(samples, &run))
        why_story_add(document, why, &run);
}
