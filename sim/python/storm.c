/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "python/storm.h"

#include "protocol/messages.h"
#include "protocol/note.h"

enum {
    MIN_IN_FLIGHT = 10000,     /* a sample begins with this many control messages in flight */
    GROWTH = 4,                /* it ends when their number has grown by this factor */
    MIN_GENERATION = 4,        /* a request with many replies is no storm */
    MAX_HASHES = 1000000,      /* limits the memory of a sample */
    URGENT_IN_FLIGHT = 4000000 /* the run may never end, so the note is also printed at once */
};

static void sample_end(Storm *storm)
{
    g_clear_pointer(&storm->seen, g_hash_table_unref);
}

/* Ends or begins a sample.  It has found a storm if the repeats explain a quarter of the growth. */
static void sample_update(Storm *storm, uint64_t in_flight)
{
    if (storm->seen) {
        bool has_grown = in_flight >= GROWTH * storm->base;
        if (has_grown && storm->surplus >= (int64_t)(in_flight - storm->base) / 4)
            storm->stage = STORM_FOUND;
        else if (has_grown || in_flight < storm->base / 2)
            sample_end(storm);
    }

    if (!storm->seen && in_flight >= MIN_IN_FLIGHT) {
        storm->seen = g_hash_table_new(NULL, NULL);
        storm->base = in_flight;
        storm->surplus = 0;
    }
}

/* Counting is slow, so it waits until the messages that have not arrived, lost ones included, are a quarter more. */
static void count_in_flight(Storm *storm)
{
    const Watch *watch = &turn.run->watch;
    uint64_t outstanding = watch->sent - MIN(watch->received, watch->sent);
    if (G_LIKELY(outstanding < MAX(storm->next, MIN_IN_FLIGHT)))
        return;
    storm->next = outstanding + outstanding / 4;

    uint64_t in_flight = node_control_in_transit(turn.node);
    if (storm->stage == STORM_NONE) {
        sample_update(storm, in_flight);
    } else if (storm->stage == STORM_NOTED && in_flight >= URGENT_IN_FLIGHT) {
        g_printerr("note: the run may exhaust the memory, because %s\n", storm->note);
        storm->stage = STORM_PRINTED;
    }
}

static bool is_repeat(Storm *storm, NodeId from, const Message *message)
{
    /* A counter makes all messages different.  Beyond a flood from each node at once, the content does not matter. */
    double nodes = node_count(turn.node);
    if ((double)storm->base > nodes * nodes * MAX(node_degree(turn.node), 1))
        return true;

    g_autoptr(GBytes) data = g_bytes_new_static(message->data, message->data_size);
    gpointer hash = GSIZE_TO_POINTER(random_hash((uint64_t)from << 32 | node_id(turn.node)) + g_bytes_hash(data));
    if (g_hash_table_size(storm->seen) >= MAX_HASHES)
        return g_hash_table_contains(storm->seen, hash);
    return !g_hash_table_add(storm->seen, hash);
}

void storm_receive_begin(NodeId from, const Message *message)
{
    Storm *storm = &turn.run->storm;
    if (message->flags & MESSAGE_PAYLOAD)
        return;

    storm->handled = message;
    storm->answers = 0;
    storm->is_repeat = storm->seen && message->word >= MIN_GENERATION && is_repeat(storm, from, message);
    storm->surplus -= storm->is_repeat;
}

void storm_receive_end(void)
{
    turn.run->storm.handled = NULL;
}

static void note_line(Storm *storm, PyObject *value)
{
    g_autoptr(PyObject) name = codec_kind_name(value);
    g_autoptr(PyObject) place = name ? PyObject_CallMethod(loader, "place", NULL) : NULL;
    if (place) {
        g_autofree char *kind = g_utf8_make_valid(PyBytes_AS_STRING(name), MIN(PyBytes_GET_SIZE(name), 40));
        storm->note = g_strdup_printf("the control messages '%s' keep multiplying: nodes answer each with several "
                                      "more (%s); answer or forward only the first copy",
                                      kind, PyBytes_AS_STRING(place));
        for (char *at = storm->note; *at; at++)
            if (g_ascii_iscntrl(*at))
                *at = '?';

        node_note(turn.node, "control storm", "%s", storm->note);
        storm->stage = STORM_NOTED;
        sample_end(storm);
    }

    PyErr_Clear();
}

uint64_t storm_send(PyObject *value)
{
    Storm *storm = &turn.run->storm;
    if (!storm->handled)
        return 0;

    storm->answers++;
    storm->surplus += storm->is_repeat;
    count_in_flight(storm);
    if (storm->stage == STORM_FOUND && storm->is_repeat && storm->answers > 1)
        note_line(storm, value);
    return MIN(storm->handled->word + 1, MIN_GENERATION);
}

void storm_clear(Storm *storm)
{
    sample_end(storm);
    g_clear_pointer(&storm->note, g_free);
}
