/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Serves one page and one WebSocket, whose paths begin with a random token.  The first viewer controls the simulation,
 * the others watch.  When the first one leaves, the next one takes over. */
#include "report/live/live_server.h"

#include "core/error.h"

#ifndef HAVE_SOUP

bool live_server_run(LiveWorld *world, const char *address, guint port, void (*ready)(const char *url), GError **error)
{
    (void)world, (void)address, (void)port, (void)ready;
    return error_set(error, SIM_ERROR_MACHINE,
                     "live: the program was built without libsoup 3; install libsoup-3.0-dev and build again");
}

#else

#include <glib-unix.h>
#include <libsoup/soup.h>
#include <string.h>

#include "report/page/page.h"

enum { MOST_VIEWERS = 200, MOST_BYTES = 256 * 1024, TOKEN_BYTES = 16 };

typedef struct {
    LiveWorld *world;
    SoupServer *server;
    GMainLoop *loop;
    GPtrArray *viewers;         /* array of SoupWebsocketConnection *; the first one controls the simulation */
    char *path;                 /* path of the page: "/TOKEN/", with a random token */
    char *hosts[4];             /* accepted values of the HTTP header `Host`, followed by NULL */
} Live;

static char *random_path(void)
{
    GString *path = g_string_new("/");
    for (int i = 0; i < TOKEN_BYTES / 4; i++) {
        g_autofree char *uuid = g_uuid_string_random();         /* from the random source of the system */
        g_string_append_len(path, uuid, 8);
    }
    return g_string_free(g_string_append_c(path, '/'), FALSE);
}

/* True if the request comes from the live page itself.  Other web pages in the browser must not reach this server, not
 * even with a host name of their own (DNS rebinding). */
static bool is_trusted(const Live *live, SoupServerMessage *message)
{
    SoupMessageHeaders *headers = soup_server_message_get_request_headers(message);
    const char *host = soup_message_headers_get_one(headers, "Host"),
               *origin = soup_message_headers_get_one(headers, "Origin");
    bool known = host && g_strv_contains((const char *const *)live->hosts, host);
    g_autofree char *own = g_strconcat("http://", host, NULL);
    return known && (!origin || strcmp(origin, own) == 0);
}

static void serve_page(SoupServer *server, SoupServerMessage *message, const char *path, GHashTable *query,
                       gpointer data)
{
    const Live *live = data;
    (void)server, (void)query;
    SoupMessageHeaders *headers = soup_server_message_get_response_headers(message);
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

static void closed(SoupWebsocketConnection *viewer, gpointer data)
{
    Live *live = data;
    if (g_ptr_array_remove(live->viewers, viewer)) tell_roles(live);
}

static void joined(SoupServer *server, SoupServerMessage *message, const char *path, SoupWebsocketConnection *viewer,
                   gpointer data)
{
    Live *live = data;
    (void)server, (void)path;
    if (!is_trusted(live, message) || live->viewers->len >= MOST_VIEWERS) {
        soup_websocket_connection_close(viewer, SOUP_WEBSOCKET_CLOSE_POLICY_VIOLATION, NULL);
        return;
    }
    soup_websocket_connection_set_max_incoming_payload_size(viewer, MOST_BYTES);
    soup_websocket_connection_set_keepalive_interval(viewer, 30);
    g_ptr_array_add(live->viewers, g_object_ref(viewer));
    g_signal_connect(viewer, "message", G_CALLBACK(received), live);
    g_signal_connect(viewer, "closed", G_CALLBACK(closed), live);
    g_autoptr(GPtrArray) answers = g_ptr_array_new_with_free_func(g_free);
    live_world_look(live->world, answers);
    for (guint i = 0; i < answers->len; i++) send_text(viewer, answers->pdata[i]);
    tell_roles(live);
}

/* ---- starting and stopping ---- */

static gboolean stop(gpointer loop) { g_main_loop_quit(loop); return G_SOURCE_CONTINUE; }

static bool listens(Live *live, const char *address, guint port, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(GSocketAddress) at = g_inet_socket_address_new_from_string(address ? address : "127.0.0.1", port);
    if (!at)
        return error_set(error, SIM_ERROR_SYNTAX,
                         "--listen: '%s' is not an address; use for example 192.0.2.7 or 0.0.0.0", address);
    if (soup_server_listen(live->server, at, 0, &why)) return true;
    return error_set(error, SIM_ERROR_MACHINE, "live: %s", why->message);
}

/* Returns the address of the page; free it.  Also sets live->hosts, the host names that a request may contain. */
static char *address_of(Live *live, const char *address)
{
    GSList *uris = soup_server_get_uris(live->server);
    int port = g_uri_get_port(uris->data);
    g_slist_free_full(uris, (GDestroyNotify)g_uri_unref);
    live->hosts[0] = g_strdup_printf("127.0.0.1:%d", port);
    live->hosts[1] = g_strdup_printf("localhost:%d", port);
    bool everywhere = address && (strcmp(address, "0.0.0.0") == 0 || strcmp(address, "::") == 0);
    const char *name = everywhere ? g_get_host_name() : address;
    if (name) live->hosts[2] = g_strdup_printf(strchr(name, ':') ? "[%s]:%d" : "%s:%d", name, port);
    return g_strdup_printf("http://%s%s", live->hosts[name ? 2 : 0], live->path);
}

static void live_clear(Live *live)
{
    for (guint i = 0; i < live->viewers->len; i++) g_signal_handlers_disconnect_by_data(live->viewers->pdata[i], live);
    g_ptr_array_unref(live->viewers);
    g_object_unref(live->server);
    g_main_loop_unref(live->loop);
    for (size_t i = 0; i < G_N_ELEMENTS(live->hosts); i++) g_free(live->hosts[i]);
    g_free(live->path);
}

bool live_server_run(LiveWorld *world, const char *address, guint port, void (*ready)(const char *url), GError **error)
{
    Live live = { .world = world, .server = soup_server_new("server-header", "banyan", NULL), .path = random_path(),
                  .loop = g_main_loop_new(NULL, FALSE), .viewers = g_ptr_array_new_with_free_func(g_object_unref) };
    g_autofree char *socket = g_strconcat(live.path, "live", NULL);
    soup_server_add_handler(live.server, NULL, serve_page, &live, NULL);
    soup_server_add_websocket_handler(live.server, socket, NULL, NULL, joined, &live, NULL);
    bool good = listens(&live, address, port, error);
    if (good) {
        g_autofree char *url = address_of(&live, address);
        guint ends[] = { g_unix_signal_add(SIGINT, stop, live.loop), g_unix_signal_add(SIGTERM, stop, live.loop) };
        ready(url);
        g_main_loop_run(live.loop);
        for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) g_source_remove(ends[i]);
        soup_server_disconnect(live.server);
    }
    live_clear(&live);
    return good;
}

#endif
