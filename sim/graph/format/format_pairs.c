/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Three formats that list links:
 *
 *     Orbis        a line "a b" for each link, after a header with two numbers
 *     Rocketfuel   a line "from to weight" for each direction of a link
 *     SIF          a line "a relation b c …" for the links from a to b, c, … (format of Cytoscape)
 *
 * Sources: P. Mahadevan et al., "Orbis", SIGCOMM 2007; R. Mahajan, N. Spring, D. Wetherall, T. Anderson, "Inferring
 * link weights using end-to-end measurements", IMW 2002. */
#include <string.h>

#include "graph/format/draft.h"

bool format_orbis(Draft *draft)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(IdPair));
    for (char *line, *fields[2]; (line = text_filled_line(draft->text)); ) {
        IdPair pair;
        unsigned count = text_fields(line, fields, 2);
        if (count != 2)
            return draft_fault(draft, "%u fields; write %s", count, pairs->len ? "'a b'" : "a header with two numbers");
        if (!draft_read_id(draft, fields[0], &pair.a) || !draft_read_id(draft, fields[1], &pair.b)) return false;
        g_array_append_val(pairs, pair);
    }
    IdPair header = g_array_index(pairs, IdPair, 0);
    g_array_remove_index(pairs, 0);
    links_number(draft, pairs);
    if (header.a != draft->ids->len || header.b != pairs->len)
        draft_note(draft, "the header says %" G_GUINT64_FORMAT " nodes and %" G_GUINT64_FORMAT " links, but the list "
                   "has %u and %u", header.a, header.b, draft->ids->len, pairs->len);
    return true;
}

bool format_rocketfuel(Draft *draft)
{
    DraftColumn *weight = draft_column(draft, "weight");
    draft->directed = true;
    for (char *line, *fields[3]; (line = text_filled_line(draft->text)); ) {
        double value;
        if (*line == '#') continue;
        unsigned count = link_fields(line, fields, 3);
        if (count != 3) return draft_fault(draft, "%u fields; write 'from to weight'", count);
        if (!draft_read_number(draft, fields[2], "weight", &value)) return false;
        draft_typed_link(draft, fields[0], fields[1]);
        draft_value(weight, value);
    }
    return true;
}

/* If a line contains TABs, they separate its fields; otherwise blanks do. */
bool format_sif(Draft *draft)
{
    draft->directed = draft->follows_arrows;
    for (char *line; (line = text_filled_line(draft->text)); ) {
        g_auto(GStrv) fields = g_strsplit_set(line, strchr(line, '\t') ? "\t" : " ", -1);
        const char *relation = NULL;
        NodeId from = NODE_NONE;
        for (char **field = fields; *field; field++) {
            if (!*g_strstrip(*field)) continue;
            if (from == NODE_NONE) from = draft_mention(draft, *field);
            else if (!relation) relation = *field;
            else {
                draft_link(draft, from, draft_mention(draft, *field));
                draft_text(draft, false, "relation", relation);
            }
        }
    }
    return true;
}
