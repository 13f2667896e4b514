/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An entry is a variable-length integer (LEB128): the flags below, and above them the change of the gap between two items.
 * With SKIPS, the number of skipped items follows. */
#include "model/timeline.h"

enum { COMPLETED = 1, SKIPS = 2, SHORTER = 4, FLAG_BITS = 3 };
enum { DIGIT_BITS = 7, CONTINUES = 1 << DIGIT_BITS, MAX_ENTRY_BYTES = 20 };

/* The state after an entry. */
typedef struct {
    uint32_t position;
    uint64_t next_item;
    SimTime planned, gap;
} Cursor;

struct Timeline {
    GByteArray *bytes;
    Cursor writer, reader;
    bool is_completed; /* the item that was read last */
    unsigned __int128 holdup;
};

Timeline *timeline_new(Ipc *ipc)
{
    Timeline *timeline = ipc_new0(ipc, Timeline, 1);
    timeline->bytes = ipc_adopt(ipc, g_byte_array_new(), (GDestroyNotify)g_byte_array_unref);
    return timeline;
}

/* ---- the real run ---- */

static void number_write(Timeline *timeline, unsigned __int128 number)
{
    guint8 *bytes = timeline->bytes->data;
    for (; number >= CONTINUES; number >>= DIGIT_BITS)
        bytes[timeline->writer.position++] = (guint8)(number | CONTINUES);
    bytes[timeline->writer.position++] = (guint8)number;
}

uint32_t timeline_append(Timeline *timeline, uint64_t item, SimTime planned)
{
    Cursor *writer = &timeline->writer;
    uint32_t position = writer->position;
    if (timeline->bytes->len - position < MAX_ENTRY_BYTES)
        g_byte_array_set_size(timeline->bytes, position + 3 * MAX_ENTRY_BYTES);

    SimTime gap = planned - writer->planned;
    SimTime change = gap - writer->gap;
    uint64_t skipped = item - writer->next_item;
    unsigned flags = (skipped ? SKIPS : 0) | (change < 0 ? SHORTER : 0);
    number_write(timeline, (unsigned __int128)ABS(change) << FLAG_BITS | flags);
    if (skipped)
        number_write(timeline, skipped);

    writer->next_item = item + 1;
    writer->planned = planned;
    writer->gap = gap;
    return position;
}

void timeline_complete(Timeline *timeline, uint32_t position)
{
    timeline->bytes->data[position] |= COMPLETED;
}

/* ---- the second run ---- */

static unsigned __int128 number_read(Timeline *timeline)
{
    const guint8 *bytes = timeline->bytes->data;
    guint8 byte = bytes[timeline->reader.position++];
    unsigned __int128 number = byte % CONTINUES;
    for (int shift = DIGIT_BITS; byte & CONTINUES; shift += DIGIT_BITS) {
        byte = bytes[timeline->reader.position++];
        number |= (unsigned __int128)(byte % CONTINUES) << shift;
    }
    return number;
}

static void entry_read(Timeline *timeline)
{
    Cursor *reader = &timeline->reader;
    unsigned __int128 entry = number_read(timeline);
    SimTime change = (SimTime)(entry >> FLAG_BITS);
    if (entry & SKIPS)
        reader->next_item += (uint64_t)number_read(timeline);

    reader->next_item++;
    reader->gap += entry & SHORTER ? -change : change;
    reader->planned += reader->gap;
    timeline->is_completed = entry & COMPLETED;
}

void timeline_compare(Timeline *timeline, uint64_t item, SimTime due)
{
    const Cursor *reader = &timeline->reader;
    while (reader->next_item <= item && reader->position < timeline->writer.position)
        entry_read(timeline);

    if (reader->next_item == item + 1 && timeline->is_completed && reader->planned > due)
        timeline->holdup += (uint64_t)(reader->planned - due);
}

unsigned __int128 timeline_holdup(const Timeline *timeline)
{
    return timeline ? timeline->holdup : 0;
}
