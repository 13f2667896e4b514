/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Anti-entropy: in its round, a node reconciles its store with that of a neighbor.
 *
 *     node                          neighbor
 *       | ------- digest ---------> |         lists the node's publications
 *       | <---- publications ------ |         those that the digest lacks, as for a pull request
 *       | <------- want ----------- |         lists those that the neighbor lacks
 *       | ----- publications -----> |
 *
 * Source: A. Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987, section 1.3. */
#include "protocol/charge.h"
#include "protocol/gossip/gossip_private.h"

/* The data of a digest lists the stored publications, and then once more those that the node would not send.  `word`
 * is the length of the second list.  Both are ordered from old to new.  On the wire, the second is one bit per entry. */
typedef struct {
    const uint32_t *stored;
    uint32_t stored_count;
    const uint32_t *withheld;
    uint32_t withheld_count;
} Digest;

static bool would_send(Node *self, const Piece *piece)
{
    return may_travel(self, node_config(self), piece->hops) && in_this_round(self, piece);
}

Message digest_new(Node *self)
{
    const Window *window = window_of(self);
    uint32_t *list = g_new(uint32_t, 2 * (size_t)window->count + 1);
    uint32_t withheld = 0;
    for (uint32_t i = 0; i < window->count; i++)
        list[i] = window->pieces[i].publication;

    const GossipConfig *config = node_config(self);
    bool may_withhold =
        config->hop_limit != PARAM_NO_COUNT || config->clock == CLOCK_SYNCHRONOUS || node_is_client(self);
    for (uint32_t i = 0; may_withhold && i < window->count; i++)
        if (!would_send(self, &window->pieces[i]))
            list[window->count + withheld++] = list[i];

    uint32_t size = REQUEST_BYTES + REQUEST_ENTRY_BYTES * window->count;
    return message_list(DIGEST, withheld, size, list, (window->count + withheld) * sizeof *list);
}

static Digest digest_read(const Message *message)
{
    const uint32_t *list = message->data;
    uint32_t withheld = (uint32_t)message->word;
    uint32_t stored = message->data_size / (uint32_t)sizeof *list - withheld;
    return (Digest){ list, stored, withheld ? list + stored : NULL, withheld };
}

Message digest_as_request(const Message *digest)
{
    Digest lists = digest_read(digest);
    return message_list(REQUEST, 0, digest->size, lists.stored, lists.stored_count * sizeof *lists.stored);
}

/* Returns the publications of a digest that this node lacks and can get, as an array of uint32_t; NULL if there are
 * none. */
static GArray *wanted_find(Node *self, const Digest *digest)
{
    const Window *window = window_of(self);
    GArray *wanted = NULL;
    uint32_t own = 0;
    uint32_t withheld = 0;

    for (uint32_t i = 0; i < digest->stored_count;) {
        uint32_t publication = digest->stored[i];
        while (own < window->count && window_before(self, window->pieces[own].publication, publication))
            own++;

        uint32_t same =
            own < window->count ? window_common(window, own, digest->stored + i, digest->stored_count - i) : 0;
        own += same;
        i += MAX(same, 1);
        if (same || is_too_old(self, publication))
            continue;

        while (withheld < digest->withheld_count && window_before(self, digest->withheld[withheld], publication))
            withheld++;
        if (withheld < digest->withheld_count && digest->withheld[withheld] == publication)
            continue;

        if (!wanted)
            wanted = g_array_new(FALSE, FALSE, sizeof publication);
        g_array_append_val(wanted, publication);
    }
    return wanted;
}

void digest_ask(Node *self, NodeId from, const Message *digest)
{
    Digest lists = digest_read(digest);
    g_autoptr(GArray) wanted = wanted_find(self, &lists);
    if (!wanted || outlasts_round(self, node_receive_backlog(self, from)))
        return;

    uint32_t size = REQUEST_BYTES + REQUEST_ENTRY_BYTES * wanted->len;
    Message want = message_list(WANT, 0, size, wanted->data, wanted->len * sizeof(uint32_t));
    message_charge(&want, g_array_index(wanted, uint32_t, 0));
    node_send(self, from, &want);
}

void want_answer(Node *self, NodeId from, const Message *want)
{
    if (outlasts_round(self, node_send_backlog(self, from)))
        return;

    g_autoptr(GArray) items = is_limited(node_config(self)) ? g_array_new(FALSE, FALSE, sizeof(BatchItem)) : NULL;
    Load load = { items, 0 };
    const uint32_t *list = want->data;
    for (uint32_t i = 0; i < want->data_size / sizeof *list; i++) {
        const Piece *piece = window_find(self, window_of(self), list[i]);
        if (piece && would_send(self, piece))
            answer_with(self, from, &load, piece);
    }

    if (items)
        load_send(self, from, &load);
}
