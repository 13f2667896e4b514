/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ipc/host/ipc.h"

#include <string.h>
#include <sys/queue.h>

#include "ipc/host/errors.h"

typedef struct Timer Timer;
struct Timer {
    LIST_ENTRY(Timer) others;   /* links the timers in Ipc.host_timers[host] or in Ipc.unused_timers */
    IpcCall call;               /* NULL: the timer is not running */
    void *subject;
    uint64_t handle;            /* result of Fabric.timer(), needed to cancel the timer */
    uint32_t index;             /* index in Ipc.timers */
    /* Counts how often this struct was reused.  IpcTimer contains the count, so old handles can be recognized. */
    uint32_t serial;
};

/* A packet in flight. */
typedef struct Flight Flight;
struct Flight { Ipc *ipc; Packet packet; uint32_t index; bool used; Flight *next_unused; };

LIST_HEAD(Timers, Timer);

typedef struct { const Library *library; void *state; } LibraryState;

struct Ipc {
    Fabric fabric;
    GPtrArray *timers;          /* elements: Timer * */
    struct Timers *host_timers; /* for each host: list of its pending timers */
    struct Timers unused_timers;
    GPtrArray *flights;         /* elements: Flight * */
    Flight *unused_flight;
    LibraryState *libraries;    /* in order of first use */
    unsigned library_count;
    GPtrArray *accounts;        /* elements: Account * */
    Random *randoms;            /* one per host */
    void (*settle)(void *data);
    void *settle_data;
    IpcWatch watch;
    void *watch_data;
    PacketWatch packet_watch;
    void *packet_data;
    bool finished;
};

static void account_free(gpointer data)
{
    Account *account = data;
    g_free(account->model);
    g_free(account->object);
    g_free(account);
}

Ipc *ipc_new(const Fabric *fabric)
{
    Ipc *ipc = g_new0(Ipc, 1);
    ipc->fabric = *fabric;
    ipc->timers = g_ptr_array_new_with_free_func(g_free);
    ipc->host_timers = g_new0(struct Timers, fabric->hosts + 1);
    ipc->flights = g_ptr_array_new_with_free_func(g_free);
    ipc->accounts = g_ptr_array_new_with_free_func(account_free);
    return ipc;
}

void ipc_free(Ipc *ipc)
{
    if (!ipc) return;
    ipc_finish(ipc);
    for (unsigned i = 0; i < ipc->library_count; i++)
        if (ipc->libraries[i].library->detach) ipc->libraries[i].library->detach(ipc->libraries[i].state);
    for (unsigned i = ipc->library_count; i-- > 0;)       /* stop a library before the libraries that it uses */
        if (ipc->libraries[i].library->stop) ipc->libraries[i].library->stop(ipc->libraries[i].state);
    for (unsigned i = 0; i < ipc->library_count; i++) g_free(ipc->libraries[i].state);
    g_free(ipc->libraries);
    g_ptr_array_unref(ipc->timers);
    g_free(ipc->host_timers);
    g_ptr_array_unref(ipc->flights);
    g_free(ipc->randoms);
    g_ptr_array_unref(ipc->accounts);
    g_free(ipc);
}

static void *state_of(const Ipc *ipc, const Library *library)
{
    for (unsigned i = 0; i < ipc->library_count; i++)
        if (ipc->libraries[i].library == library) return ipc->libraries[i].state;
    return NULL;
}

static Packet flight_end(Flight *flight, PacketFate fate)
{
    Ipc *ipc = flight->ipc;
    Packet packet = flight->packet;
    g_assert(flight->used);
    if (G_UNLIKELY(ipc->packet_watch != NULL)) ipc->packet_watch(ipc->packet_data, &packet, flight->index, fate);
    flight->used = false;
    flight->next_unused = ipc->unused_flight;
    ipc->unused_flight = flight;
    return packet;
}

void ipc_finish(Ipc *ipc)
{
    if (ipc->finished) return;
    ipc->finished = true;
    ipc->packet_watch = NULL;
    for (unsigned i = 0; i < ipc->library_count; i++)
        if (ipc->libraries[i].library->finish) ipc->libraries[i].library->finish(ipc->libraries[i].state);
    for (guint i = 0; i < ipc->flights->len; i++) {
        Flight *flight = ipc->flights->pdata[i];
        if (!flight->used) continue;
        Packet packet = flight_end(flight, PACKET_LOST);
        void *state = state_of(ipc, packet.library);
        if (packet.library->unfinished) packet.library->unfinished(state, &packet);
        else packet.library->lost(state, &packet);
    }
}

void *ipc_library(Ipc *ipc, const Library *library)
{
    void *state = state_of(ipc, library);
    if (state) return state;
    state = g_malloc0(library->size + 1);
    ipc->libraries = g_renew(LibraryState, ipc->libraries, ipc->library_count + 1);
    ipc->libraries[ipc->library_count++] = (LibraryState){ library, state };
    if (library->start) library->start(ipc, state);
    return state;
}

void ipc_on_settle(Ipc *ipc, void (*settle)(void *data), void *data)
{
    ipc->settle = settle;
    ipc->settle_data = data;
}

void ipc_settle(Ipc *ipc)
{
    if (ipc->settle) ipc->settle(ipc->settle_data);
}

SimTime ipc_now(const Ipc *ipc) { return *ipc->fabric.now; }
uint32_t ipc_hosts(const Ipc *ipc) { return ipc->fabric.hosts; }
bool ipc_is_up(const Ipc *ipc, NodeId host) { return ipc->fabric.is_up(ipc->fabric.user, host); }

Random *ipc_random(Ipc *ipc, NodeId host)
{
    if (!ipc->randoms) ipc->randoms = g_new0(Random, ipc->fabric.hosts);
    Random *random = &ipc->randoms[host];
    if (!random->key) *random = random_keyed(random_key(ipc->fabric.seed, "ipc"), host);
    return random;
}

/* ---- timers ---- */

static void timer_end(Ipc *ipc, Timer *timer)
{
    LIST_REMOVE(timer, others);
    LIST_INSERT_HEAD(&ipc->unused_timers, timer, others);
    timer->call = NULL;
    timer->serial++;
}

IpcTimer ipc_after(Ipc *ipc, NodeId host, SimTime delay, IpcCall call, void *subject)
{
    g_assert(delay >= 0 && call && host < ipc->fabric.hosts);
    Timer *timer = LIST_FIRST(&ipc->unused_timers);
    if (timer) {
        LIST_REMOVE(timer, others);
    } else {
        timer = g_new0(Timer, 1);
        timer->index = ipc->timers->len;
        g_ptr_array_add(ipc->timers, timer);
    }
    timer->call = call;
    timer->subject = subject;
    timer->handle = ipc->fabric.timer(ipc->fabric.user, host, delay, timer->index);
    LIST_INSERT_HEAD(&ipc->host_timers[host], timer, others);
    return (uint64_t)timer->serial << 32 | (timer->index + 1);
}

void ipc_cancel(Ipc *ipc, IpcTimer *id)
{
    if (!*id) return;
    Timer *timer = ipc->timers->pdata[(uint32_t)*id - 1];
    bool pending = timer->serial == *id >> 32;
    *id = 0;
    if (!pending) return;                               /* the timer has fired, or its host has crashed */
    ipc->fabric.cancel(ipc->fabric.user, timer->handle);
    timer_end(ipc, timer);
}

void ipc_timer(Ipc *ipc, uint32_t tag)
{
    Timer *timer = ipc->timers->pdata[tag];
    IpcCall call = timer->call;
    g_assert(call);
    timer_end(ipc, timer);
    call(timer->subject);
    ipc_settle(ipc);
}

/* ---- packets ---- */

static Flight *flight_new(Ipc *ipc, const Packet *packet)
{
    Flight *flight = ipc->unused_flight;
    if (flight) {
        ipc->unused_flight = flight->next_unused;
    } else {
        flight = g_new(Flight, 1);
        flight->index = ipc->flights->len;
        g_ptr_array_add(ipc->flights, flight);
    }
    *flight = (Flight){ .ipc = ipc, .packet = *packet, .index = flight->index, .used = true };
    return flight;
}

static void arrive(void *flight)
{
    Packet packet = flight_end(flight, PACKET_ARRIVED);
    packet.library->arrive(state_of(((Flight *)flight)->ipc, packet.library), &packet);
}

static void lose(Flight *flight)
{
    Packet packet = flight_end(flight, PACKET_LOST);
    packet.library->lost(state_of(flight->ipc, packet.library), &packet);
}

void ipc_send(Ipc *ipc, const Packet *packet)
{
    Flight *flight = flight_new(ipc, packet);
    if (G_UNLIKELY(ipc->packet_watch != NULL)) ipc->packet_watch(ipc->packet_data, packet, flight->index, PACKET_SENT);
    if (packet->from == packet->to) (void)ipc_after(ipc, packet->to, 0, arrive, flight);
    else ipc->fabric.send(ipc->fabric.user, packet->from, packet->to, packet->size, flight->index, packet->overlay);
}

void ipc_packet_ends(const Ipc *ipc, uint32_t number, NodeId *from, NodeId *to)
{
    const Flight *flight = ipc->flights->pdata[number];
    *from = flight->packet.from;
    *to = flight->packet.to;
}

void ipc_arrived(Ipc *ipc, uint32_t number)
{
    arrive(ipc->flights->pdata[number]);
    ipc_settle(ipc);
}

void ipc_lost(Ipc *ipc, uint32_t number)
{
    lose(ipc->flights->pdata[number]);
    ipc_settle(ipc);
}

/* ---- hosts ---- */

void ipc_host_down(Ipc *ipc, NodeId host)
{
    for (unsigned i = 0; i < ipc->library_count; i++)
        if (ipc->libraries[i].library->host_down) ipc->libraries[i].library->host_down(ipc->libraries[i].state, host);
    for (Timer *timer; (timer = LIST_FIRST(&ipc->host_timers[host]));) {
        IpcCall call = timer->call;
        ipc->fabric.cancel(ipc->fabric.user, timer->handle);
        timer_end(ipc, timer);
        if (call == arrive) lose(timer->subject);       /* this timer would have delivered a local packet */
    }
    ipc_settle(ipc);
}

void ipc_host_up(Ipc *ipc, NodeId host)
{
    for (unsigned i = 0; i < ipc->library_count; i++)
        if (ipc->libraries[i].library->host_up) ipc->libraries[i].library->host_up(ipc->libraries[i].state, host);
    ipc_settle(ipc);
}

/* ---- message accounting ---- */

Account *ipc_account(Ipc *ipc, const char *model, const char *object)
{
    for (guint i = 0; i < ipc->accounts->len; i++) {
        Account *account = ipc->accounts->pdata[i];
        if (strcmp(account->object, object) == 0 && strcmp(account->model, model) == 0) return account;
    }
    Account *account = g_new0(Account, 1);
    account->model = g_strdup(model);
    account->object = g_strdup(object);
    g_ptr_array_add(ipc->accounts, account);
    return account;
}

unsigned ipc_account_count(const Ipc *ipc) { return ipc->accounts->len; }
Account *ipc_account_at(Ipc *ipc, unsigned i) { return ipc->accounts->pdata[i]; }

const char *const ipc_drop_names[IPC_DROP_REASONS] = {
#define IPC_DROP_TEXT(name, text, words) text,
    IPC_DROPS(IPC_DROP_TEXT)
#undef IPC_DROP_TEXT
};

const char *const ipc_drop_words[IPC_DROP_REASONS] = {
#define IPC_DROP_WORDS(name, text, words) words,
    IPC_DROPS(IPC_DROP_WORDS)
#undef IPC_DROP_WORDS
};

uint64_t account_dropped(const Account *account)
{
    uint64_t all = 0;
    for (int reason = 0; reason < IPC_DROP_REASONS; reason++) all += account->dropped[reason];
    return all;
}

int64_t account_balance(const Account *account)
{
    uint64_t ended = account->delivered + account->returned + account->dead_lettered + account->expired +
                     account_dropped(account) + account->queued + account->in_flight;
    return (int64_t)(account->entered - ended);
}

/* ---- traces ---- */

void ipc_watch(Ipc *ipc, IpcWatch watch, void *data)
{
    ipc->watch = watch;
    ipc->watch_data = data;
}

bool ipc_watched(const Ipc *ipc) { return ipc->watch != NULL; }

void ipc_tell(Ipc *ipc, const IpcEvent *event)
{
    if (G_LIKELY(!ipc->watch)) return;
    IpcEvent timed = *event;
    timed.time = ipc_now(ipc);
    ipc->watch(ipc->watch_data, &timed);
}

void ipc_packet_label(const Ipc *ipc, const Packet *packet, GString *words)
{
    if (packet->library->label) packet->library->label(state_of(ipc, packet->library), packet, words);
}

void ipc_watch_packets(Ipc *ipc, PacketWatch watch, void *data)
{
    ipc->packet_watch = watch;
    ipc->packet_data = data;
}

const char *ipc_error_name(int error)
{
    static const char *const names[] = {
        "OK",
#define IPC_ERROR_TEXT(name) #name,
        IPC_ERRORS(IPC_ERROR_TEXT)
#undef IPC_ERROR_TEXT
    };
    int number = error < 0 ? -error : error;
    return number < IPC_ERROR_COUNT ? names[number] : names[0];
}
