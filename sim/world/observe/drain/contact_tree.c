/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "world/observe/drain/contact_tree.h"

typedef struct {
    NodeId root; /* NODE_NONE if the node is not in the tree */
    NodeId parent, first_child, next_sibling;
    uint32_t first, end; /* the preorder numbers of its subtree; its own is `first` */
} Place;

struct ContactTree {
    Place *places; /* one per node */
};

static void links_read(Place *places, World *world, const ContactRules *rules, const LastingFailures *lasting)
{
    for (NodeId v = 0; v < world->nodes; v++)
        places[v] = (Place){ NODE_NONE, NODE_NONE, NODE_NONE, NODE_NONE, 0, 0 };

    for (NodeId v = 0; v < world->nodes; v++) {
        NodeId parent = rules->parent(&(Node){ world, v });
        if (!lasting_failures_connect(lasting, v, parent))
            continue;

        places[v].parent = parent;
        if (parent != v) {
            places[v].next_sibling = places[parent].first_child;
            places[parent].first_child = v;
        }
    }
}

/* A depth-first search without recursion, because a chain can be very deep.  It uses up the lists of children. */
static void subtree_number(Place *places, NodeId root)
{
    uint32_t count = 1;
    places[root].root = root;

    for (NodeId v = root; v != NODE_NONE;) {
        NodeId child = places[v].first_child;
        if (child == NODE_NONE) {
            places[v].end = count;
            v = v == root ? NODE_NONE : places[v].parent;
            continue;
        }

        places[v].first_child = places[child].next_sibling;
        places[child].root = root;
        places[child].first = count++;
        v = child;
    }
}

ContactTree *contact_tree_new(World *world, const ContactRules *rules, const LastingFailures *lasting)
{
    ContactTree *tree = g_new(ContactTree, 1);
    tree->places = g_new(Place, world->nodes);

    links_read(tree->places, world, rules, lasting);
    for (NodeId v = 0; v < world->nodes; v++)
        if (tree->places[v].parent == v)
            subtree_number(tree->places, v);
    return tree;
}

void contact_tree_free(ContactTree *tree)
{
    g_free(tree->places);
    g_free(tree);
}

bool contact_tree_has(const ContactTree *tree, NodeId node)
{
    return tree->places[node].root != NODE_NONE;
}

bool contact_tree_introduces(const ContactTree *tree, NodeId learner, NodeId other)
{
    const Place *own = &tree->places[learner];
    const Place *place = &tree->places[other];
    bool is_descendant = own->first < place->first && place->first < own->end;
    return own->root == place->root && (own->root == learner || !is_descendant);
}
