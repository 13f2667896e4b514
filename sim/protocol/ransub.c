/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/ransub.h"

#include <stdlib.h>
#include <string.h>

#include "core/compare.h"
#include "core/memory.h"
#include "protocol/built_in.h"

enum { CONTROL_BYTES = 20, SAMPLE_BYTES = 6 + 4 * RANSUB_TICKET };
enum { STALE = 2 };             /* the last answer of a child expires after this number of epochs */

/* A part of the tree, for example a subtree. */
typedef struct {
    const RansubSample *samples;
    uint32_t count;             /* number of samples */
    uint32_t population;        /* number of nodes in the part */
    uint64_t before;            /* number of nodes in all earlier parts of the same list */
} Part;

void ransub_ticket_clear(uint32_t *ticket) { memset(ticket, 0xff, RANSUB_TICKET * sizeof *ticket); }

/* A ticket is a MinHash summary of a set of publications.  Its entry i is the smallest value of hash function number i
 * over the set. */
void ransub_ticket_add(uint32_t *ticket, uint32_t publication)
{
    for (uint64_t i = 0; i < RANSUB_TICKET; i++) {
        uint64_t mixed = ((uint64_t)publication << 8 | i) * RANDOM_STEP;
        mixed = (mixed ^ mixed >> 30) * 0xbf58476d1ce4e5b9u;        /* SplitMix64, without its last step */
        mixed = (mixed ^ mixed >> 27) * 0x94d049bb133111ebu;
        ticket[i] = MIN(ticket[i], (uint32_t)(mixed >> 32));
    }
}

uint32_t ransub_ticket_equal(const uint32_t *a, const uint32_t *b)
{
    uint32_t equal = 0;
    for (uint32_t i = 0; i < RANSUB_TICKET; i++) equal += a[i] == b[i];
    return equal;
}

/* Returns a random one of part->samples whose node is not yet in `found`; NULL if many attempts find none. */
static const RansubSample *pick(Node *self, const Part *part, const RansubSample *found, uint32_t count)
{
    enum { TRIES = 1000 };
    for (uint32_t tries = 0; tries < TRIES; tries++) {
        const RansubSample *sample = &part->samples[random_below(node_random(self), part->count)];
        if (list_find(found, count, node, sample->node) == count) return sample;
    }
    return NULL;
}

/* Draws up to `most` different nodes into `out`, and returns their number.  They come from all parts of the tree except
 * `omitted`; these parts have `all` nodes together.  Larger parts are drawn more often, so all nodes are equally
 * likely. */
static uint32_t mix(Node *self, const Part *parts, uint32_t count, const Part *omitted, uint64_t all, uint32_t most,
                    RansubSample *out)
{
    uint64_t drawn[RANSUB_MOST];
    uint32_t found = 0, wanted = (uint32_t)MIN(most, all);
    for (uint32_t d = 0; d < wanted; ) {
        uint64_t x = drawn[d] = random_below(node_random(self), all);
        uint32_t i = 0;
        while (drawn[i] != x) i++;
        if (i < d) continue;
        if (x >= omitted->before) x += omitted->population;
        const RansubSample *sample = pick(self, &parts[list_place(parts, count, before, x + 1) - 1], out, found);
        if (sample) out[found++] = *sample;
        d++;
    }
    return found;
}

/* Divides the tree into parts: the subtree of each child, this node, and `rest`, the nodes outside this node's subtree.
 * Writes the sample of this node to *own.  Free the result. */
static Part *parts_new(Node *self, const Ransub *ransub, RansubSample *own, Part rest)
{
    uint32_t children = ransub->child_count;
    Part *parts = g_new0(Part, children + 2);
    own->node = node_id(self);
    ransub_ticket_clear(own->ticket);
    ransub->rules->sketch(self, own->ticket);
    for (uint32_t i = 0; i < children; i++) {
        const RansubBelow *below = &ransub->below[i];
        if (below->epoch + STALE < ransub->epoch) continue;
        parts[i] = (Part){ .samples = below->samples, .count = below->count, .population = below->population };
    }
    parts[children] = (Part){ .samples = own, .count = 1, .population = 1 };
    parts[children + 1] = rest;
    for (uint32_t i = 0; i <= children; i++) parts[i + 1].before = parts[i].before + parts[i].population;
    return parts;
}

/* Sends the parent or a child a sample of all parts of the tree, except parts[to], which contains the receiver. */
static void send_sample(Node *self, const Ransub *ransub, const Part *parts, uint32_t to)
{
    RansubSample samples[RANSUB_MOST];
    uint32_t last = ransub->child_count + 1;
    uint64_t all = parts[last].before + parts[last].population - parts[to].population;
    uint32_t count = mix(self, parts, last + 1, &parts[to], all, ransub->rules->most, samples);
    Message message = message_list(to == last ? RANSUB_COLLECT : RANSUB_DISTRIBUTE, all << 32 | ransub->epoch,
                                   CONTROL_BYTES + SAMPLE_BYTES * count, samples, count * sizeof *samples);
    node_send(self, to == last ? ransub->parent : ransub->children[to], &message);
}

static void tell_root(Node *self, const Ransub *ransub)
{
    RansubSample own;
    g_autofree Part *parts = parts_new(self, ransub, &own, (Part){ 0 });
    const Part *root = &parts[ransub->child_count];

    RansubSample samples[RANSUB_MOST];
    uint32_t count = mix(self, parts, ransub->child_count + 1, root, root->before, ransub->rules->most, samples);
    if (count)
        ransub->rules->told(self, samples, count);
}

/* Sends a sample of this subtree to the parent, when all children have answered or the time is over. */
static void collect_end(Node *self, Ransub *ransub)
{
    ransub->waiting = 0;
    if (ransub->is_root && ransub->rules->tells_root && ransub->rules->only_source != node_id(self))
        tell_root(self, ransub);
    if (ransub->parent == NODE_NONE) return;
    RansubSample own;
    g_autofree Part *parts = parts_new(self, ransub, &own, (Part){ 0 });
    send_sample(self, ransub, parts, ransub->child_count + 1);
}

static void epoch_begin(Node *self, Ransub *ransub, uint32_t epoch, Part rest)
{
    uint32_t children = ransub->child_count;
    if (!ransub->below) ransub->below = g_new0(RansubBelow, children + 1);
    if (ransub->waiting) node_cancel(self, ransub->deadline);
    ransub->epoch = epoch;
    ransub->waiting = 0;
    for (uint32_t i = 0; i < children; i++) ransub->waiting += !ransub->below[i].silent;
    RansubSample own;
    g_autofree Part *parts = parts_new(self, ransub, &own, rest);
    for (uint32_t i = 0; i < children; i++) send_sample(self, ransub, parts, i);
    if (ransub->waiting) ransub->deadline = node_after(self, ransub->rules->epoch / 2, RANSUB_TAG_COLLECT);
    else collect_end(self, ransub);
}

static void receive_collect(Node *self, Ransub *ransub, NodeId from, const Message *message)
{
    uint32_t epoch = (uint32_t)message->word;
    if (!ransub->below || !ransub->child_count) return;         /* this node has restarted, or has lost its children */
    const NodeId *child = bsearch(&from, ransub->children, ransub->child_count, sizeof from, compare_u32);
    if (!child) return;                         /* the tree has changed */
    RansubBelow *below = &ransub->below[child - ransub->children];
    bool awaited = ransub->waiting && epoch == ransub->epoch && below->epoch < epoch && !below->silent;
    g_free(below->samples);
    *below = (RansubBelow){ .samples = g_memdup2(message->data, message->data_size), .epoch = epoch,
                            .count = message->data_size / sizeof *below->samples, .population = message->word >> 32 };
    if (!awaited || --ransub->waiting) return;
    node_cancel(self, ransub->deadline);
    collect_end(self, ransub);
}

void ransub_receive(Node *self, Ransub *ransub, NodeId from, const Message *message)
{
    if (message->kind == RANSUB_COLLECT) {
        receive_collect(self, ransub, from, message);
        return;
    }
    if ((uint32_t)message->word <= ransub->epoch) return;       /* this epoch has already begun, or is over */
    uint32_t count = message->data_size / (uint32_t)sizeof(RansubSample);
    Part rest = { .samples = message->data, .count = count, .population = count ? message->word >> 32 : 0 };
    if (count) ransub->rules->told(self, message->data, count);
    epoch_begin(self, ransub, (uint32_t)message->word, rest);
}

void ransub_timer(Node *self, Ransub *ransub, uint32_t tag)
{
    if (tag == RANSUB_TAG_COLLECT) {
        for (uint32_t i = 0; i < ransub->child_count; i++)
            ransub->below[i].silent = ransub->below[i].epoch < ransub->epoch;
        collect_end(self, ransub);
        return;
    }
    ransub->timed = ransub->is_root;
    if (!ransub->is_root) return;
    node_after(self, ransub->rules->epoch, RANSUB_TAG_EPOCH);

    /* The numbers follow the clock, so that they continue after a pause, a restart or a change of the root. */
    uint32_t elapsed = (uint32_t)(node_now(self) / ransub->rules->epoch);
    epoch_begin(self, ransub, MAX(ransub->epoch, elapsed) + 1, (Part){ 0 });
}

/* Makes this node begin the epochs. */
static void lead(Node *self, Ransub *ransub)
{
    ransub->is_root = true;
    if (ransub->timed) return;
    ransub->timed = true;
    node_after(self, 0, RANSUB_TAG_EPOCH);
}

void ransub_start(Node *self, Ransub *ransub, const RansubRules *rules)
{
    const RansubTree *tree = rules->tree;
    NodeId me = node_id(self);
    *ransub = (Ransub){ .rules = rules, .parent = NODE_NONE };
    if (!tree) return;
    ransub->parent = tree->parents[me];
    ransub->children = &tree->children[tree->first[me]];
    ransub->child_count = tree->first[me + 1] - tree->first[me];
    if (ransub->parent == NODE_NONE && ransub->child_count) lead(self, ransub);
}

/* Keeps the answers of the children that stay.  A new child was not asked in the running epoch, so it counts as if it
 * had answered with nothing. */
static void below_relink(Ransub *ransub, const NodeId *children, uint32_t count)
{
    RansubBelow *below = g_new(RansubBelow, count + 1);
    for (uint32_t i = 0; i < count; i++) below[i] = (RansubBelow){ .epoch = ransub->epoch };
    for (uint32_t i = 0; i < ransub->child_count; i++) {
        const NodeId *stays = count ? bsearch(&ransub->children[i], children, count, sizeof *stays, compare_u32) : NULL;
        if (stays) below[stays - children] = ransub->below[i];
        else g_free(ransub->below[i].samples);
    }
    g_free(ransub->below);
    ransub->below = below;
}

void ransub_relink(Node *self, Ransub *ransub, bool is_root, NodeId parent, const NodeId *children, uint32_t count)
{
    ransub->parent = parent;
    ransub->is_root = false;
    if (is_root) lead(self, ransub);
    if (count == ransub->child_count && (!count || memcmp(children, ransub->children, count * sizeof parent) == 0))
        return;
    if (ransub->below) below_relink(ransub, children, count);
    g_free(ransub->own_children);
    ransub->children = ransub->own_children = g_memdup2(children, count * sizeof *children);
    ransub->child_count = count;
}

void ransub_stop(Ransub *ransub)
{
    for (uint32_t i = 0; ransub->below && i < ransub->child_count; i++) g_free(ransub->below[i].samples);
    g_free(ransub->below);
    g_free(ransub->own_children);
}
