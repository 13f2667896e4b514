/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What later rounds of gossip can still deliver. */
#include "protocol/contacts.h"
#include "protocol/gossip/gossip_private.h"

extern const Protocol protocol_gossip;

static bool find(Node *self, uint32_t publication, Piece *piece)
{
    const Piece *stored = window_find(self, window_of(self), publication);
    if (stored)
        *piece = *stored;
    return stored != NULL;
}

static bool offers(Node *self, const Piece *piece)
{
    return may_travel(self, node_config(self), piece->hops) && !is_too_old(self, piece->publication);
}

static bool may_draw(Node *self, const Node *neighbor)
{
    const GossipConfig *config = node_config(self);
    uint32_t most = (uint32_t)ceil(config->fanout);
    SitePreference preference;
    if (preference_of(self, config, &preference))
        return site_neighbors_may_draw(self, &preference, most, node_id(neighbor));
    return most > 0;
}

static bool will_push(const Encounter *encounter)
{
    const GossipConfig *config = node_config(encounter->sender);
    if (!pushes(config))
        return false;
    return config->infect == INFECT_FOREVER ? has_rounds_left(config, encounter->piece) : encounter->is_new;
}

static TransferMode transfer(const Encounter *encounter)
{
    Node *sender = encounter->sender;
    Node *receiver = encounter->receiver;
    Mode sender_mode = ((const GossipConfig *)node_config(sender))->mode;
    Mode receiver_mode = ((const GossipConfig *)node_config(receiver))->mode;
    uint32_t publication = encounter->piece->publication;

    bool sender_calls = encounter->sender_knows && may_draw(sender, receiver);
    if (sender_calls && will_push(encounter))
        return TRANSFER_UNASKED;

    bool pulls = receiver_mode != MODE_PUSH && encounter->receiver_knows && may_draw(receiver, sender);
    bool wants = sender_calls && sender_mode == MODE_ANTI_ENTROPY && receiver_mode == MODE_ANTI_ENTROPY;
    return (pulls || wants) && !is_too_old(receiver, publication) ? TRANSFER_ON_REQUEST : TRANSFER_NEVER;
}

const ContactRules gossip_contact_rules = { &protocol_gossip, find, offers, transfer, NULL };
