/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "protocol/backlog.h"

/* A vertex of a search tree that is also a heap of random ranks, which keeps it balanced. */
typedef struct Urgent {
    struct Urgent *sooner, *later;
    SimTime published;
    uint32_t publication, sent, size;
    uint32_t smallest; /* least size in this subtree */
} Urgent;

static Urgent urgent_of(const Node *self, const Piece *piece)
{
    const Publication *publication = node_publication(self, piece->publication);
    return (Urgent){ .published = publication->published,
                     .publication = piece->publication,
                     .sent = piece->rounds,
                     .size = publication->size,
                     .smallest = publication->size };
}

static bool is_sooner(const Urgent *a, const Urgent *b)
{
    if (a->sent != b->sent)
        return a->sent < b->sent;
    return a->published != b->published ? a->published > b->published : a->publication > b->publication;
}

static uint64_t rank_of(const Urgent *item)
{
    uint64_t mixed = item->publication * UINT64_C(0x9e3779b97f4a7c15);
    return (mixed ^ mixed >> 32) * UINT64_C(0xbf58476d1ce4e5b9);
}

static Urgent *updated(Urgent *tree)
{
    tree->smallest = tree->size;
    if (tree->sooner)
        tree->smallest = MIN(tree->smallest, tree->sooner->smallest);
    if (tree->later)
        tree->smallest = MIN(tree->smallest, tree->later->smallest);
    return tree;
}

/* All of `first` must be sooner than all of `second`. */
static Urgent *joined(Urgent *first, Urgent *second)
{
    if (!first || !second)
        return first ? first : second;
    if (rank_of(first) > rank_of(second)) {
        first->later = joined(first->later, second);
        return updated(first);
    }
    second->sooner = joined(first, second->sooner);
    return updated(second);
}

/* Divides a tree into the items that are sooner than `at`, and the others. */
static void split(Urgent *tree, const Urgent *at, Urgent **sooner, Urgent **others)
{
    if (!tree) {
        *sooner = *others = NULL;
    } else if (is_sooner(tree, at)) {
        split(tree->later, at, &tree->later, others);
        *sooner = updated(tree);
    } else {
        split(tree->sooner, at, sooner, &tree->sooner);
        *others = updated(tree);
    }
}

static Urgent *without(Urgent *tree, const Urgent *item)
{
    if (!tree)
        return NULL;
    if (tree->publication == item->publication) {
        Urgent *rest = joined(tree->sooner, tree->later);
        g_free(tree);
        return rest;
    }
    if (is_sooner(item, tree))
        tree->sooner = without(tree->sooner, item);
    else
        tree->later = without(tree->later, item);
    return updated(tree);
}

void backlog_add(const Node *self, Backlog *backlog, const Piece *piece)
{
    Urgent *item = g_new(Urgent, 1), *sooner, *later;
    *item = urgent_of(self, piece);
    split(backlog->root, item, &sooner, &later);
    backlog->root = joined(joined(sooner, item), later);
}

void backlog_remove(const Node *self, Backlog *backlog, const Piece *piece)
{
    Urgent item = urgent_of(self, piece);
    backlog->root = without(backlog->root, &item);
}

uint32_t backlog_take(Backlog *backlog, uint64_t room)
{
    const Urgent *at = backlog->root;
    if (!at || at->smallest > room)
        return PUBLICATION_NONE;
    for (;;) {
        if (at->sooner && at->sooner->smallest <= room)
            at = at->sooner;
        else if (at->size > room)
            at = at->later;
        else
            break;
    }
    Urgent item = *at;
    backlog->root = without(backlog->root, &item);
    return item.publication;
}

static void tree_free(Urgent *tree)
{
    if (!tree)
        return;
    tree_free(tree->sooner);
    tree_free(tree->later);
    g_free(tree);
}

void backlog_clear(Backlog *backlog)
{
    tree_free(g_steal_pointer(&backlog->root));
}
