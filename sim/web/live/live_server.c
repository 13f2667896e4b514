/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Serves one page and one WebSocket, whose paths begin with a random token.  The first viewer controls the simulation,
 * the others watch.  When the first one leaves, the next one takes over until the first one returns. */
#include "web/live/live_server.h"

#include "core/error.h"

#ifndef HAVE_SOUP

bool live_server_run(LiveWorld *world, const char *address, guint port, void (*ready)(const char *url), GError **error)
{
    return error_set(error, SIM_ERROR_MACHINE,
                     "live: the program was built without libsoup 3; install libsoup-3.0-dev and build again");
}

#else

#include <errno.h>
#include <glib-unix.h>
#include <libsoup/soup.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/random.h>

#include "web/live/live_gate.h"
#include "web/page/page.h"

enum { MOST_VIEWERS = 200, TOKEN_BYTES = 16 };

typedef struct {
    LiveWorld *world;
    SoupServer *server;
    GSocketService *service;    /* accepts connections, and gives them to `server` */
    GMainLoop *loop;
    GPtrArray *viewers;         /* array of SoupWebsocketConnection *; the first one controls the simulation */
    GHashTable *ranks;          /* from the secret that a window sends to the order of its first arrival, from 1 */
    char *path;                 /* path of the page: "/TOKEN/", with a random token */
    const char *host;           /* the name or address of this machine in the address of the page */
} Live;

/* Returns "/TOKEN/"; NULL if the system gives no random bytes. */
static char *random_path(void)
{
    uint8_t token[TOKEN_BYTES];
    if (getrandom(token, sizeof token, 0) != sizeof token) return NULL;
    GString *path = g_string_new("/");
    for (size_t i = 0; i < sizeof token; i++) g_string_append_printf(path, "%02x", token[i]);
    return g_string_free(g_string_append_c(path, '/'), FALSE);
}

static gpointer gate_of(SoupServerMessage *message)
{
    return g_object_get_data(G_OBJECT(soup_server_message_get_remote_address(message)), "gate");
}

/* True if the request comes from the live page itself.  Other web pages in the browser must not reach this server, not
 * even with a host name of their own (DNS rebinding).  Any port is accepted, because `ssh -L` can change it. */
static bool is_trusted(const Live *live, SoupServerMessage *message)
{
    SoupMessageHeaders *headers = soup_server_message_get_request_headers(message);
    const char *host = soup_message_headers_get_one(headers, "Host"),
               *origin = soup_message_headers_get_one(headers, "Origin");
    g_autofree char *own = g_strconcat("http://", host, NULL), *name = NULL;
    if (!host || strpbrk(host, "@/?#") || !g_uri_split_network(own, G_URI_FLAGS_NONE, NULL, &name, NULL, NULL))
        return false;
    bool known = g_hostname_is_ip_address(name) || g_ascii_strcasecmp(name, "localhost") == 0 ||
                 g_ascii_strcasecmp(name, live->host) == 0;
    return known && (!origin || strcmp(origin, own) == 0);
}

static void serve_page(SoupServer *server, SoupServerMessage *message, const char *path, GHashTable *query,
                       gpointer data)
{
    const Live *live = data;
    SoupMessageHeaders *headers = soup_server_message_get_response_headers(message);
    g_converter_reset(gate_of(message));
    if (!is_trusted(live, message) || strcmp(path, live->path) != 0) {
        soup_server_message_set_status(message, SOUP_STATUS_NOT_FOUND, NULL);
        return;
    }
    if (strcmp(soup_server_message_get_method(message), "GET") != 0) {
        soup_server_message_set_status(message, SOUP_STATUS_METHOD_NOT_ALLOWED, NULL);
        return;
    }
    char *html = page_live();
    soup_message_headers_append(headers, "Cache-Control", "no-store");
    soup_message_headers_append(headers, "Referrer-Policy", "no-referrer");
    soup_message_headers_append(headers, "X-Frame-Options", "DENY");
    soup_server_message_set_response(message, "text/html; charset=utf-8", SOUP_MEMORY_TAKE, html, strlen(html));
    soup_server_message_set_status(message, SOUP_STATUS_OK, NULL);
}

/* ---- viewers ---- */

static void send_text(SoupWebsocketConnection *viewer, const char *text)
{
    if (soup_websocket_connection_get_state(viewer) == SOUP_WEBSOCKET_STATE_OPEN)
        soup_websocket_connection_send_text(viewer, text);
}

static void tell_roles(const Live *live)
{
    for (guint i = 0; i < live->viewers->len; i++) {
        g_autofree char *role = g_strdup_printf("{\"say\":\"role\",\"drives\":%s,\"viewers\":%u}", i ? "false" : "true",
                                                live->viewers->len);
        send_text(live->viewers->pdata[i], role);
    }
}

static void received(SoupWebsocketConnection *viewer, gint type, GBytes *bytes, gpointer data)
{
    const Live *live = data;
    gsize size;
    const char *text = g_bytes_get_data(bytes, &size);
    g_converter_reset(g_object_get_data(G_OBJECT(viewer), "gate"));
    if (type != SOUP_WEBSOCKET_DATA_TEXT) return;
    if (viewer != live->viewers->pdata[0]) {
        send_text(viewer, "{\"say\":\"problem\","
                          "\"text\":\"another viewer controls the simulation; you can only watch\"}");
        return;
    }
    g_autofree char *line = g_strndup(text, size);
    g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
    live_world_handle(live->world, line, answers);
    for (guint i = 0; i < answers->len; i++)
        for (guint v = 0; v < live->viewers->len; v++) send_text(live->viewers->pdata[v], answers->pdata[i]);
}

static void answered_ping(SoupWebsocketConnection *viewer, GBytes *bytes, gpointer gate) { g_converter_reset(gate); }

/* Ends the connection at once.  Otherwise libsoup would wait for the peer to agree. */
static void failed(SoupWebsocketConnection *viewer, const GError *error, gpointer connection)
{
    g_socket_shutdown(g_socket_connection_get_socket(connection), TRUE, TRUE, NULL);
}

static void closed(SoupWebsocketConnection *viewer, gpointer data)
{
    Live *live = data;
    if (g_ptr_array_remove(live->viewers, viewer)) tell_roles(live);
}

/* A window keeps its secret when it is reloaded, and so its place among the viewers. */
static void add_viewer(const Live *live, SoupServerMessage *message, SoupWebsocketConnection *viewer)
{
    const char *query = g_uri_get_query(soup_server_message_get_uri(message));
    g_autofree char *secret = query ? g_strndup(query, 2 * TOKEN_BYTES) : g_uuid_string_random();
    if (!g_hash_table_contains(live->ranks, secret))
        g_hash_table_insert(live->ranks, g_strdup(secret), GUINT_TO_POINTER(g_hash_table_size(live->ranks) + 1));
    gpointer rank = g_hash_table_lookup(live->ranks, secret);
    g_object_set_data(G_OBJECT(viewer), "rank", rank);

    guint place = live->viewers->len;
    while (place && GPOINTER_TO_UINT(g_object_get_data(live->viewers->pdata[place - 1], "rank")) > GPOINTER_TO_UINT(rank))
        place--;
    g_ptr_array_insert(live->viewers, (gint)place, g_object_ref(viewer));
}

static void joined(SoupServer *server, SoupServerMessage *message, const char *path, SoupWebsocketConnection *viewer,
                   gpointer data)
{
    Live *live = data;
    if (!is_trusted(live, message) || live->viewers->len >= MOST_VIEWERS) {
        soup_websocket_connection_close(viewer, SOUP_WEBSOCKET_CLOSE_POLICY_VIOLATION, NULL);
        return;
    }
    soup_websocket_connection_set_max_incoming_payload_size(viewer, LIVE_GATE_BYTES);
    /* libsoup 3.8, and older versions as some distributions repair them, have a second and lower limit. */
    if (g_object_class_find_property(G_OBJECT_GET_CLASS(viewer), "max-total-message-size"))
        g_object_set(viewer, "max-total-message-size", (guint64)LIVE_GATE_BYTES, NULL);
    soup_websocket_connection_set_keepalive_interval(viewer, 30);
    add_viewer(live, message, viewer);
    g_signal_connect(viewer, "message", G_CALLBACK(received), live);
    g_object_set_data(G_OBJECT(viewer), "gate", gate_of(message));
    g_signal_connect(viewer, "pong", G_CALLBACK(answered_ping), gate_of(message));
    g_signal_connect(viewer, "error", G_CALLBACK(failed), g_object_get_data(gate_of(message), "connection"));
    g_signal_connect(viewer, "closed", G_CALLBACK(closed), live);
    g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
    live_world_look(live->world, answers);
    for (guint i = 0; i < answers->len; i++) send_text(viewer, answers->pdata[i]);
    tell_roles(live);
}

/* ---- starting and stopping ---- */

static gboolean stop(gpointer loop) { g_main_loop_quit(loop); return G_SOURCE_CONTINUE; }

static gboolean accepted(GSocketService *service, GSocketConnection *connection, GObject *source, gpointer data)
{
    const Live *live = data;
    g_autoptr(GSocketAddress) local = g_socket_connection_get_local_address(connection, NULL);
    g_autoptr(GSocketAddress) remote = g_socket_connection_get_remote_address(connection, NULL);
    if (!local || !remote) return TRUE;
    GConverter *gate;
    g_autoptr(GIOStream) stream = live_gate_stream(G_IO_STREAM(connection), &gate);
    g_socket_set_option(g_socket_connection_get_socket(connection), IPPROTO_TCP, TCP_NODELAY, 1, NULL);
    g_object_set_data(G_OBJECT(gate), "connection", connection);
    g_object_set_data(G_OBJECT(remote), "gate", gate);          /* libsoup returns this address with each request */
    soup_server_accept_iostream(live->server, stream, local, remote, NULL);
    return TRUE;
}

/* Begins to listen, and returns the address of the page; free it.  On failure, returns NULL and sets *error. */
static char *listens(Live *live, const char *address, guint port, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(GSocketAddress) at = g_inet_socket_address_new_from_string(address, port), bound = NULL;
    if (!at)
        return error_set(error, SIM_ERROR_SYNTAX,
                         "--listen: '%s' is not an address; use for example 192.0.2.7 or 0.0.0.0", address), NULL;
    g_socket_listener_set_backlog(G_SOCKET_LISTENER(live->service), MOST_VIEWERS);
    if (!g_socket_listener_add_address(G_SOCKET_LISTENER(live->service), at, G_SOCKET_TYPE_STREAM,
                                       G_SOCKET_PROTOCOL_TCP, NULL, &bound, &why))
        return error_set(error, SIM_ERROR_MACHINE, "live: %s", why->message), NULL;
    g_signal_connect(live->service, "incoming", G_CALLBACK(accepted), live);
    live->host = strcmp(address, "0.0.0.0") == 0 || strcmp(address, "::") == 0 ? g_get_host_name() : address;
    return g_uri_join(G_URI_FLAGS_NONE, "http", NULL, live->host,
                      g_inet_socket_address_get_port(G_INET_SOCKET_ADDRESS(bound)), live->path, NULL, NULL);
}

static void live_clear(Live *live)
{
    for (guint i = 0; i < live->viewers->len; i++) g_signal_handlers_disconnect_by_data(live->viewers->pdata[i], live);
    g_socket_service_stop(live->service);
    g_socket_listener_close(G_SOCKET_LISTENER(live->service));
    soup_server_disconnect(live->server);
    g_ptr_array_unref(live->viewers);
    g_hash_table_unref(live->ranks);
    g_object_unref(live->service);
    g_object_unref(live->server);
    g_main_loop_unref(live->loop);
}

bool live_server_run(LiveWorld *world, const char *address, guint port, void (*ready)(const char *url), GError **error)
{
    g_autofree char *path = random_path();
    if (!path) return error_set(error, SIM_ERROR_MACHINE, "live: no random bytes for the token: %s", g_strerror(errno));
    Live live = { .world = world, .server = soup_server_new("server-header", "banyan", NULL), .path = path,
                  .service = g_socket_service_new(), .loop = g_main_loop_new(NULL, FALSE),
                  .ranks = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                  .viewers = g_ptr_array_new_with_free_func(g_object_unref) };
    g_autofree char *socket = g_strconcat(live.path, "live", NULL);
    soup_server_add_handler(live.server, NULL, serve_page, &live, NULL);
    soup_server_add_websocket_handler(live.server, socket, NULL, NULL, joined, &live, NULL);
    g_autofree char *url = listens(&live, address ? address : "127.0.0.1", port, error);
    if (url) {
        guint ends[] = { g_unix_signal_add(SIGINT, stop, live.loop), g_unix_signal_add(SIGTERM, stop, live.loop) };
        ready(url);
        g_main_loop_run(live.loop);
        for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) g_source_remove(ends[i]);
    }
    live_clear(&live);
    return url != NULL;
}

#endif
