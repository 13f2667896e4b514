/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The maps of Rocketfuel (.cch), with one line per router:
 *
 *     2 @Oslo,+Norway + bb (2) &1 -> <1> <3> {-7} =r2.example r0
 *
 * The neighbors are in <…>.  Negative numbers are routers of other providers, which are left out.
 *
 * Source: N. Spring, R. Mahajan, D. Wetherall, "Measuring ISP topologies with Rocketfuel", SIGCOMM 2002. */
#include <string.h>

#include "graph/format/draft.h"

static bool read_router(Draft *draft, char *line, GArray *pairs, GArray *routers)
{
    char *arrow = strstr(line, "->"), *fields[2];
    IdPair pair;
    if (arrow)
        *arrow = '\0';
    if (!arrow || text_fields(line, fields, 2) < 2 || *fields[1] != '@')
        return draft_fault(draft, "wrong line; write 'ID @PLACE (COUNT) -> <ID> <ID> =NAME'");

    if (!draft_read_id(draft, fields[0], &pair.a))
        return false;
    g_array_append_vals(routers, &(IdPair){ pair.a, pair.a }, 1);

    arrow[2 + strcspn(arrow + 2, "=")] = '\0';
    for (char *open = arrow + 2, *close; (open = strchr(open, '<')); open = close + 1) {
        if (!(close = strchr(open, '>')))
            return draft_fault(draft, "'>' missing after a neighbor");
        *close = '\0';
        if (!draft_read_id(draft, open + 1, &pair.b))
            return false;
        g_array_append_val(pairs, pair);
    }
    return true;
}

bool format_cch(Draft *draft)
{
    g_autoptr(GArray) pairs = g_array_new(FALSE, FALSE, sizeof(IdPair));
    g_autoptr(GArray) routers = g_array_new(FALSE, FALSE, sizeof(IdPair));
    unsigned outside = 0;
    for (char *line; (line = text_data_line(draft->text));) {
        if (*line == '-')
            outside++;
        else if (!read_router(draft, line, pairs, routers))
            return false;
    }

    guint links = pairs->len;
    g_array_append_vals(pairs, routers->data, routers->len);
    links_number(draft, pairs);
    draft->links.count = links; /* the other pairs only add the routers without links */
    draft->directed = true;

    if (outside)
        draft_note(draft, "%u router%s of other providers left out", outside, outside == 1 ? "" : "s");
    return true;
}
