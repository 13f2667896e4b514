/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/amqp/amqp_route.h"

#include <string.h>

#include "core/each.h"
#include "ipc/amqp/amqp_frame.h"

enum { CACHE_MAX = 4096 };      /* maximum number of cached routes per exchange; a full cache is cleared */

typedef struct {
    const char *name;
    AmqpExchange set;           /* settings of the exchange; set.alternate is an interned string */
    GPtrArray *bindings;        /* outgoing bindings in order of creation; elements: AmqpBinding *, owned */
    GHashTable *routes;         /* cache: routing key → queues for this key (GPtrArray of RouteEnd *) */
    uint64_t version;           /* value of Router.version when `routes` was filled */
    uint32_t stamp;             /* number of the last routed message that has visited this exchange */
} Exchange;

struct Router {
    GHashTable *exchanges;      /* interned name → Exchange *, owned */
    GHashTable *queues;         /* interned name → RouteEnd * */
    uint64_t version;           /* increases whenever an exchange, a queue or a binding is added or removed */
    GPtrArray *found;           /* queues found for the current message; elements: RouteEnd * */
    uint32_t stamp;             /* number of the current message */
    bool cacheable;
};

static void exchange_free(gpointer data)
{
    Exchange *exchange = data;
    g_ptr_array_unref(exchange->bindings);
    g_hash_table_unref(exchange->routes);
    g_free(exchange);
}

static Exchange *find(const Router *router, const char *name) { return g_hash_table_lookup(router->exchanges, name); }

static void add(Router *router, const char *name, const AmqpExchange *settings)
{
    Exchange *exchange = g_new0(Exchange, 1);
    exchange->name = g_intern_string(name);
    exchange->set = *settings;
    exchange->set.alternate = g_intern_string(settings->alternate);
    exchange->bindings = g_ptr_array_new_with_free_func(g_free);
    exchange->routes = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
    g_hash_table_insert(router->exchanges, (gpointer)exchange->name, exchange);
    router->version++;
}

Router *amqp_router_new(Ipc *ipc)
{
    static const struct { const char *name; AmqpKind kind; } given[] = {
        { "", AMQP_DIRECT }, { "amq.direct", AMQP_DIRECT }, { "amq.fanout", AMQP_FANOUT },
        { "amq.topic", AMQP_TOPIC }, { "amq.headers", AMQP_HEADERS }, { "amq.match", AMQP_HEADERS },
    };
    Router *router = ipc_new0(ipc, Router, 1);
    router->exchanges = ipc_adopt_table(ipc, g_hash_table_new_full(NULL, NULL, NULL, exchange_free));
    router->queues = ipc_adopt_table(ipc, g_hash_table_new(NULL, NULL));
    for (size_t i = 0; i < G_N_ELEMENTS(given); i++)
        add(router, given[i].name, &(AmqpExchange){ .kind = given[i].kind, .durable = true });
    return router;
}

bool amqp_router_has(const Router *router, const char *exchange) { return find(router, exchange) != NULL; }

int amqp_router_declare(Router *router, const char *name, const AmqpExchange *settings)
{
    const Exchange *existing = find(router, name);
    if (!settings) return existing ? 0 : AMQP_NOT_FOUND;
    if (existing) {
        const AmqpExchange *set = &existing->set;
        bool same = set->kind == settings->kind && set->durable == settings->durable &&
                    set->auto_delete == settings->auto_delete &&
                    set->alternate == g_intern_string(settings->alternate);
        return !*name ? AMQP_REFUSED : same ? 0 : AMQP_PRECONDITION;
    }
    if (g_str_has_prefix(name, "amq.")) return AMQP_REFUSED;
    add(router, name, settings);
    return 0;
}

/* ---- bindings ---- */

static gboolean same_binding(const void *a, const void *b)
{
    const AmqpBinding *one = a, *other = b;
    const AmqpArgument *x = one->arguments, *y = other->arguments;
    for (; x->key || y->key; x++, y++)
        if (x->key != y->key || x->value != y->value) return false;
    return one->destination == other->destination && one->to_exchange == other->to_exchange &&
           one->key == other->key && one->match == other->match;
}

int amqp_router_bind(Router *router, const AmqpBinding *binding)
{
    g_autofree AmqpBinding *copy = amqp_binding_copy(binding);
    Exchange *source = find(router, copy->source);
    GHashTable *destinations = copy->to_exchange ? router->exchanges : router->queues;
    if (!source || !g_hash_table_contains(destinations, copy->destination)) return AMQP_NOT_FOUND;
    if (!*copy->source || (copy->to_exchange && !*copy->destination)) return AMQP_REFUSED;
    if (g_ptr_array_find_with_equal_func(source->bindings, copy, same_binding, NULL)) return 0;
    g_ptr_array_add(source->bindings, g_steal_pointer(&copy));
    router->version++;
    return 0;
}

/* Removes a queue or an exchange, and all bindings to it.  Also removes each auto-delete exchange that loses its last
 * binding. */
static void remove_destination(Router *router, const char *name, bool is_exchange)
{
    g_hash_table_remove(is_exchange ? router->exchanges : router->queues, name);
    router->version++;
    g_autoptr(GList) names = g_hash_table_get_keys(router->exchanges);
    for (const GList *l = names; l; l = l->next) {
        Exchange *source = find(router, l->data);           /* NULL: the exchange was removed meanwhile */
        if (!source || !source->bindings->len) continue;
        for (guint i = source->bindings->len; i-- > 0;) {
            const AmqpBinding *b = source->bindings->pdata[i];
            if (b->destination == name && b->to_exchange == is_exchange) g_ptr_array_remove_index(source->bindings, i);
        }
        if (!source->bindings->len && source->set.auto_delete) remove_destination(router, source->name, true);
    }
}

void amqp_router_add(Router *router, RouteEnd *queue)
{
    g_hash_table_insert(router->queues, (gpointer)queue->name, queue);
    router->version++;
}

void amqp_router_remove(Router *router, RouteEnd *queue) { remove_destination(router, queue->name, false); }

RouteEnd *amqp_router_queue(const Router *router, const char *name)
{
    return g_hash_table_lookup(router->queues, name);
}

/* ---- routing ---- */

/* Returns the text after the first dot, or NULL if there is no dot. */
static const char *next_word(const char *word)
{
    const char *dot = strchr(word, '.');
    return dot ? dot + 1 : NULL;
}

static bool same_word(const char *pattern, const char *word)
{
    size_t length = strcspn(pattern, ".");
    if (length == 1 && *pattern == '*') return true;
    return length == strcspn(word, ".") && memcmp(pattern, word, length) == 0;
}

static bool is_hash(const char *word) { return word[0] == '#' && (word[1] == '\0' || word[1] == '.'); }

/* A # in the pattern matches any number of words.  The loop first tries to match no word with it.  After a mismatch,
 * the loop returns to the last #, and tries again with one more word. */
bool amqp_topic_matches(const char *pattern, const char *key)
{
    const char *p = *pattern ? pattern : NULL, *k = *key ? key : NULL;
    const char *after_hash = NULL, *retry = NULL;
    bool hash = false;
    while (k) {
        if (p && is_hash(p)) {
            hash = true;
            p = after_hash = next_word(p);
            retry = k;
        } else if (p && same_word(p, k)) {
            p = next_word(p);
            k = next_word(k);
        } else if (hash) {
            p = after_hash;
            k = retry = next_word(retry);
        } else {
            return false;
        }
    }
    while (p && is_hash(p)) p = next_word(p);
    return !p;
}

static bool headers_match(AmqpMatch match, const AmqpArgument *arguments, const IpcMessage *message)
{
    bool with_x = match == AMQP_ALL_WITH_X || match == AMQP_ANY_WITH_X;
    bool all = true, any = false;
    for (const AmqpArgument *a = arguments; a && a->key; a++) {
        if (!with_x && strncmp(a->key, "x-", 2) == 0) continue;
        const char *value = ipc_message_header_of(message, a->key);
        bool same = value && (!a->value || strcmp(value, a->value) == 0);
        all = all && same;
        any = any || same;
    }
    return match == AMQP_ALL || match == AMQP_ALL_WITH_X ? all : any;
}

static bool matches(AmqpKind kind, const AmqpBinding *binding, const AmqpTarget *to, const IpcMessage *message)
{
    switch (kind) {
    case AMQP_DIRECT: return binding->key == to->key;
    case AMQP_FANOUT: return true;
    case AMQP_TOPIC: return amqp_topic_matches(binding->key, to->key);
    default: return headers_match(binding->match, binding->arguments, message);
    }
}

static void reach(Router *router, const char *name)
{
    RouteEnd *queue = amqp_router_queue(router, name);
    if (!queue || queue->stamp == router->stamp) return;
    queue->stamp = router->stamp;
    g_ptr_array_add(router->found, queue);
}

/* Finds the queues that a message reaches from `exchange`.  Visits each exchange at most once.  If no binding
 * matches, the message goes to the alternate exchange. */
static void pass(Router *router, Exchange *exchange, const AmqpTarget *to, const IpcMessage *message)
{
    if (exchange->stamp == router->stamp) return;
    exchange->stamp = router->stamp;
    bool any = false;
    if (exchange->set.kind == AMQP_HEADERS) router->cacheable = false;
    if (!*exchange->name) reach(router, to->key);           /* the default exchange has no bindings */
    FOR_POINTERS (const AmqpBinding, b, exchange->bindings) {
        if (!matches(exchange->set.kind, b, to, message)) continue;
        any = true;
        if (b->to_exchange) pass(router, find(router, b->destination), to, message);
        else reach(router, b->destination);
    }
    Exchange *alternate = any ? NULL : find(router, exchange->set.alternate);
    if (alternate) pass(router, alternate, to, message);
}

GPtrArray *amqp_router_route(Router *router, const AmqpTarget *to, const IpcMessage *message)
{
    Exchange *exchange = find(router, to->exchange);
    if (!exchange) return g_ptr_array_new();
    if (exchange->version != router->version) g_hash_table_remove_all(exchange->routes);
    exchange->version = router->version;
    GPtrArray *known = g_hash_table_lookup(exchange->routes, to->key);
    if (known) return g_ptr_array_ref(known);
    GPtrArray *found = router->found = g_ptr_array_new();
    router->stamp++;
    router->cacheable = true;
    pass(router, exchange, to, message);
    if (g_hash_table_size(exchange->routes) >= CACHE_MAX) g_hash_table_remove_all(exchange->routes);
    if (router->cacheable) g_hash_table_insert(exchange->routes, (gpointer)to->key, g_ptr_array_ref(found));
    return found;
}

void amqp_router_restart(Router *router)
{
    g_autoptr(GList) names = g_hash_table_get_keys(router->exchanges);
    for (const GList *l = names; l; l = l->next) {
        const Exchange *exchange = find(router, l->data);   /* NULL: already removed as an auto-delete exchange */
        if (exchange && !exchange->set.durable) remove_destination(router, exchange->name, true);
    }
}
