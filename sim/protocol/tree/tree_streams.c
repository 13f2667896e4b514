/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Sequence numbers in a tree, and the gaps in them.
 *
 * A source that restarts counts from 0 again, so each of its incarnations is a stream of its own.  A gap stays known
 * until it is filled or has left the buffers: until the largest buffer is full of later publications.  The stream of an
 * earlier incarnation stays just as long. */
#include "protocol/built_in.h"
#include "protocol/tree/tree.h"

uint64_t tree_number(Node *self, uint32_t tree)
{
    const TreeState *state = node_state(self);
    uint64_t number = tree_view(self, tree)->made++;
    return tree | (uint64_t)state->incarnation << TREE_INCARNATION_SHIFT | number << TREE_NUMBER_SHIFT;
}

TreeStream *tree_stream_of(const Node *self, const TreeView *view, const HeldOne *kept)
{
    NodeId source = node_publication(self, kept->publication)->source;
    return tree_stream_find(view, source, tree_incarnation_of((uint64_t)kept->mark));
}

/* True if the publications since this TreeView.version have displaced all earlier ones. */
static bool has_left_buffers(Node *self, const TreeView *view, uint32_t version)
{
    const TreeState *state = node_state(self);
    return view->version - version > state->largest_buffer;
}

/* Removes the incarnations before streams[newer] that have left the buffers, from the oldest on. */
static void retire_older(Node *self, TreeView *view, uint32_t newer)
{
    TreeStream *streams = view->streams;
    uint32_t at = newer;
    while (at + 1 < view->stream_count && streams[at + 1].source == streams[newer].source)
        at++;

    /* The last publications of the preceding incarnation may still be unknown. */
    for (; at > newer + 1 && has_left_buffers(self, view, MAX(streams[at].changed, streams[at].noticed)); at--) {
        g_free(streams[at].missing);
        list_remove(view->streams, view->stream_count, at);
        streams[at - 1].is_oldest = true;
    }
}

TreeStream *tree_stream_get(Node *self, TreeView *view, NodeId source, uint32_t incarnation)
{
    uint32_t at = list_place(view->streams, view->stream_count, source, source);
    for (; at < view->stream_count && view->streams[at].source == source; at++) {
        TreeStream *stream = &view->streams[at];
        if (stream->incarnation == incarnation)
            return stream;
        if (stream->incarnation < incarnation)
            break;
        if (stream->is_oldest)
            return NULL;
    }

    list_insert(view->streams, view->stream_count, view->stream_capacity, at);
    view->streams[at] =
        (TreeStream){ .source = source, .from = NODE_NONE, .incarnation = incarnation, .payer = PUBLICATION_NONE };
    retire_older(self, view, at);
    return &view->streams[at];
}

/* Forgets the gaps that no buffer can hold together with the numbers up to `end`.  Returns the first number it can. */
static uint32_t trim_gaps(Node *self, TreeStream *stream, uint32_t end)
{
    const TreeState *state = node_state(self);
    uint32_t oldest = end - MIN(end, state->largest_buffer);
    uint32_t gone = 0;
    while (gone < stream->missing_count && stream->missing[gone] < oldest)
        gone++;

    stream->missing_count -= gone;
    if (gone)
        memmove(stream->missing, stream->missing + gone, stream->missing_count * sizeof *stream->missing);
    return oldest;
}

bool tree_stream_reach(Node *self, const TreeView *view, TreeStream *stream, uint32_t end)
{
    if (end <= stream->end)
        return false;

    uint32_t oldest = trim_gaps(self, stream, end);
    if (stream->end < oldest && ((const TreeConfig *)node_config(self))->recover) {
        bool has_begun = stream->end > 0 && view->kept.count > 0;
        node_note_small_store(self, "buffer", node_id(self),
                              has_begun ? held_at(&view->kept, 0)->publication : PUBLICATION_NONE);
    }

    for (uint32_t number = MAX(stream->end, oldest); number < end; number++) {
        list_grow(stream->missing, stream->missing_count, stream->missing_capacity);
        stream->missing[stream->missing_count++] = number;
    }

    stream->end = end;
    stream->noticed = view->version;
    stream->tries = 0;
    return true;
}

bool tree_stream_fill(TreeStream *stream, uint32_t number)
{
    uint32_t at = node_find(stream->missing, stream->missing_count, number);
    if (at == stream->missing_count)
        return false;

    list_remove(stream->missing, stream->missing_count, at);
    stream->tries = 0;
    return true;
}

bool tree_stream_misses(const TreeStream *stream, uint32_t number)
{
    return node_find(stream->missing, stream->missing_count, number) < stream->missing_count;
}

void tree_stream_expire(Node *self, const TreeView *view, TreeStream *stream)
{
    if (has_left_buffers(self, view, stream->noticed))
        stream->missing_count = 0;
    else
        (void)trim_gaps(self, stream, stream->end);
}

void tree_streams_free(TreeStream *streams, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        g_free(streams[i].missing);
    g_free(streams);
}
