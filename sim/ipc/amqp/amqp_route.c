/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/amqp/amqp_route.h"

#include <string.h>

#include "ipc/amqp/amqp_frame.h"

enum { CACHE_MAX = 4096 };      /* maximum number of cached routes per exchange; a full cache is cleared */

typedef struct Exchange {
    const char *name;
    AmqpExchange set;           /* settings of the exchange; set.alternate is an interned string */
    GPtrArray *bindings;        /* outgoing bindings in order of creation; elements: Binding * */
    GHashTable *routes;         /* cache: routing key → queues for this key (GPtrArray of RouteEnd *) */
    uint32_t stamp;
} Exchange;

typedef struct {
    Exchange *exchange;             /* destination, if it is an exchange; otherwise NULL */
    RouteEnd *queue;                /* destination, if it is a queue; otherwise NULL */
    AmqpBinding *set;               /* copy of the declared binding; owned */
} Binding;

struct Router {
    GHashTable *exchanges;      /* interned name → Exchange * */
    GPtrArray *order;           /* elements: Exchange *, owned, in order of creation */
    GHashTable *queues;         /* interned name → RouteEnd * */
    GPtrArray *found;           /* queues found for the current message; elements: RouteEnd * */
    uint32_t stamp;
    bool cacheable;
};

static void binding_free(gpointer data)
{
    g_free(((Binding *)data)->set);
    g_free(data);
}

static void exchange_free(gpointer data)
{
    Exchange *exchange = data;
    g_ptr_array_unref(exchange->bindings);
    g_hash_table_unref(exchange->routes);
    g_free(exchange);
}

static void forget_routes(Router *router)
{
    for (guint i = 0; i < router->order->len; i++)
        g_hash_table_remove_all(((Exchange *)router->order->pdata[i])->routes);
}

static Exchange *find(const Router *router, const char *name)
{
    return g_hash_table_lookup(router->exchanges, name);
}

static void add(Router *router, const char *name, const AmqpExchange *settings)
{
    Exchange *exchange = g_new0(Exchange, 1);
    exchange->name = g_intern_string(name);
    exchange->set = *settings;
    exchange->set.alternate = g_intern_string(settings->alternate);
    exchange->bindings = g_ptr_array_new_with_free_func(binding_free);
    exchange->routes = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)g_ptr_array_unref);
    g_hash_table_insert(router->exchanges, (gpointer)exchange->name, exchange);
    g_ptr_array_add(router->order, exchange);
    forget_routes(router);
}

Router *amqp_router_new(void)
{
    static const struct { const char *name; AmqpKind kind; } given[] = {
        { "", AMQP_DIRECT }, { "amq.direct", AMQP_DIRECT }, { "amq.fanout", AMQP_FANOUT },
        { "amq.topic", AMQP_TOPIC }, { "amq.headers", AMQP_HEADERS }, { "amq.match", AMQP_HEADERS },
    };
    Router *router = g_new0(Router, 1);
    router->exchanges = g_hash_table_new(g_direct_hash, g_direct_equal);
    router->order = g_ptr_array_new_with_free_func(exchange_free);
    router->queues = g_hash_table_new(g_direct_hash, g_direct_equal);
    for (size_t i = 0; i < G_N_ELEMENTS(given); i++)
        add(router, given[i].name, &(AmqpExchange){ .kind = given[i].kind, .durable = true });
    return router;
}

void amqp_router_free(Router *router)
{
    g_hash_table_unref(router->exchanges);
    g_hash_table_unref(router->queues);
    g_ptr_array_unref(router->order);
    g_free(router);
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

static bool same_arguments(const AmqpArgument *one, const AmqpArgument *other)
{
    while (one->key && one->key == other->key && one->value == other->value) one++, other++;
    return !one->key && !other->key;
}

static bool same_binding(const Binding *one, const Binding *other)
{
    return one->queue == other->queue && one->exchange == other->exchange && one->set->key == other->set->key &&
           one->set->match == other->set->match && same_arguments(one->set->arguments, other->set->arguments);
}

int amqp_router_bind(Router *router, const AmqpBinding *binding)
{
    g_autofree AmqpBinding *set = amqp_binding_copy(binding);
    Exchange *source = find(router, set->source);
    Binding made = { .set = set };
    if (set->to_exchange) made.exchange = find(router, set->destination);
    else made.queue = amqp_router_queue(router, set->destination);
    if (!source || (!made.exchange && !made.queue)) return AMQP_NOT_FOUND;
    if (!*source->name || (made.exchange && !*made.exchange->name)) return AMQP_REFUSED;
    for (guint i = 0; i < source->bindings->len; i++)
        if (same_binding(source->bindings->pdata[i], &made)) return 0;
    made.set = g_steal_pointer(&set);
    g_ptr_array_add(source->bindings, g_memdup2(&made, sizeof made));
    forget_routes(router);
    return 0;
}

static void remove_exchange(Router *router, Exchange *exchange);

/* Removes the bindings from `source` to the given queue or exchange.  An auto-delete exchange is
 * removed together with its last binding. */
static void cut(Router *router, Exchange *source, const RouteEnd *queue, const Exchange *exchange)
{
    guint before = source->bindings->len;
    for (guint i = before; i-- > 0;) {
        const Binding *b = source->bindings->pdata[i];
        if (b->queue == queue && b->exchange == exchange) g_ptr_array_remove_index(source->bindings, i);
    }
    if (before && !source->bindings->len && source->set.auto_delete) remove_exchange(router, source);
}

static void cut_all(Router *router, const RouteEnd *queue, const Exchange *exchange)
{
    for (guint i = router->order->len; i-- > 0;)
        if (i < router->order->len) cut(router, router->order->pdata[i], queue, exchange);
    forget_routes(router);
}

static void remove_exchange(Router *router, Exchange *exchange)
{
    g_hash_table_remove(router->exchanges, exchange->name);
    guint at;
    if (g_ptr_array_find(router->order, exchange, &at)) (void)g_ptr_array_steal_index(router->order, at);
    cut_all(router, NULL, exchange);
    exchange_free(exchange);
}

void amqp_router_add(Router *router, RouteEnd *queue)
{
    g_hash_table_insert(router->queues, (gpointer)queue->name, queue);
    forget_routes(router);
}

void amqp_router_remove(Router *router, RouteEnd *queue)
{
    g_hash_table_remove(router->queues, queue->name);
    cut_all(router, queue, NULL);
}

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

/* In a pattern, * stands for one word, and # for any number of words.  At first, # stands for no word.  After each
 * mismatch, the most recent # takes one more word, and the comparison continues after this word. */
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

static void reach(Router *router, RouteEnd *queue)
{
    if (queue->stamp == router->stamp) return;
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
    if (!*exchange->name) {
        RouteEnd *queue = amqp_router_queue(router, to->key);
        if (queue) reach(router, queue);
        return;
    }
    for (guint i = 0; i < exchange->bindings->len; i++) {
        const Binding *b = exchange->bindings->pdata[i];
        if (!matches(exchange->set.kind, b->set, to, message)) continue;
        any = true;
        if (b->queue) reach(router, b->queue);
        else pass(router, b->exchange, to, message);
    }
    Exchange *alternate = any ? NULL : find(router, exchange->set.alternate);
    if (alternate) pass(router, alternate, to, message);
}

GPtrArray *amqp_router_route(Router *router, const AmqpTarget *to, const IpcMessage *message)
{
    Exchange *exchange = find(router, to->exchange);
    GPtrArray *known = exchange ? g_hash_table_lookup(exchange->routes, to->key) : NULL;
    if (known) return g_ptr_array_ref(known);
    GPtrArray *found = router->found = g_ptr_array_new();
    if (!exchange) return found;
    router->stamp++;
    router->cacheable = true;
    pass(router, exchange, to, message);
    if (g_hash_table_size(exchange->routes) >= CACHE_MAX) g_hash_table_remove_all(exchange->routes);
    if (router->cacheable) g_hash_table_insert(exchange->routes, (gpointer)to->key, g_ptr_array_ref(found));
    return found;
}

void amqp_router_restart(Router *router)
{
    for (guint i = router->order->len; i-- > 0;) {
        if (i >= router->order->len) continue;          /* removing one exchange can remove others */
        Exchange *exchange = router->order->pdata[i];
        if (!exchange->set.durable) remove_exchange(router, exchange);
    }
}
