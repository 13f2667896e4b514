/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/parts/pull_notes.h"

#include "core/defaults.h"
#include "protocol/note.h"
#include "protocol/packets.h"

enum { TICKS_PER_TIMEOUT = 1024 }; /* resolution of the timestamps in requests */
enum { LATE_ONE_IN = 10 };         /* rarer late answers do not deserve a note */

static SimTime tick_of(SimTime timeout)
{
    return MAX(timeout / TICKS_PER_TIMEOUT, 1);
}

uint32_t pull_stamp(const Node *self, SimTime timeout)
{
    return (uint32_t)(node_now(self) / tick_of(timeout));
}

SimTime pull_waited(const Node *self, SimTime timeout, uint32_t stamp)
{
    return ((SimTime)(pull_stamp(self, timeout) - stamp) + 1) * tick_of(timeout);
}

void pull_note_answer(Node *self, PullNotes *notes, SimTime timeout, uint32_t stamp, bool postponed)
{
    uint32_t waited = pull_stamp(self, timeout) - stamp; /* right also if the stamps have wrapped around */
    notes->answers++;
    if (notes->noted_late || postponed || waited <= timeout / tick_of(timeout) + 1)
        return;
    if (++notes->late < notes->answers / LATE_ONE_IN)
        return;

    notes->noted_late = true;
    g_autofree char *text = timeout < SIM_MS ? format_duration(timeout) : default_duration((double)timeout);
    node_note(self, "timeout",
              "requests of mesh-pull timed out after %s while their answers were in a queue or in "
              "transit, so pieces were requested again.  A longer timeout in [protocol] saves these copies, but "
              "can be slower: only a timeout moves a request away from a busy neighbor.",
              text);
}

void pull_note_store(Node *self, PullNotes *notes, const Window *window, uint32_t publication)
{
    const Piece *oldest = window->pieces;
    if (!oldest->unsent || notes->noted_store || window_before(self, publication, oldest->publication))
        return;

    PacketPlace place = node_packet(self, oldest->publication);
    notes->unsent = place.first == notes->group ? notes->unsent + 1 : 1;
    notes->group = place.first;
    if (notes->unsent <= place.count - place.needed)
        return;

    notes->noted_store = true;
    node_note(self, "availability",
              "a publication did not fit into the store of mesh-pull, which holds %u %s: the "
              "source removed it before it was sent, so it can reach no node.  Set a larger availability in "
              "[protocol], enough for all that are created at once.",
              window->count, place.whole == place.first ? "publications" : "packets");
}
