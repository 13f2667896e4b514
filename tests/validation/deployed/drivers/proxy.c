/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A TCP proxy that delays links on loopback: proxy NET PORT FROM:TO:MS ...
 *
 * For each link it listens on 127.NET.(FROM+1).(TO+1), and connects from 127.NET.(TO+1).(FROM+1) to 127.NET.0.(TO+1).
 * The handshake takes a round trip.  Characters on stdin: c cuts the link 0-1, h heals it, z clears the counters, and
 * p prints them.  It prints when connections open and end, and its counters when stdin closes. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

#define MARK "@pub@" /* begins each publication */

enum { MAX_ENDS = 20000, MAX_NODES = 64, MAX_LATE_MS = 2000, LIFETIME_S = 900 };

typedef enum { DIAL, DATA, CLOSE, RESET } Kind;

/* What waits in a link. */
typedef struct Item {
    struct Item *next;
    Kind kind;
    double due;
    size_t size, sent;
    char data[];
} Item;

/* The socket towards `node`, and what that node has sent to `peer`. */
typedef struct End {
    int fd, node, peer;
    bool listens;
    double delay, earliest;
    struct End *other;
    Item *head, *tail;
} End;

static End ends[MAX_ENDS];
static int end_count, poller, net, port;
static bool is_cut;

static struct {
    long copies, bytes[MAX_NODES];
    long late[MAX_LATE_MS]; /* histogram of how much too late the data was passed on */
} counts;

static _Noreturn void fail(const char *what)
{
    fprintf(stderr, "proxy: %s\n", what);
    exit(1);
}

static double now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    return (double)time.tv_sec + (double)time.tv_nsec / 1e9;
}

/* Returns 127.NET.(a+1).(b+1). */
static struct sockaddr_in address(int a, int b, int at_port)
{
    uint32_t host = 127U << 24 | (uint32_t)(net << 16 | (a + 1) << 8 | (b + 1));
    return (struct sockaddr_in){ .sin_family = AF_INET, .sin_port = htons(at_port), .sin_addr = { htonl(host) } };
}

/* ---- ends ---- */

static End *end_new(int node, int peer, double delay)
{
    if (end_count == MAX_ENDS)
        fail("too many connections");
    ends[end_count] = (End){ .fd = -1, .node = node, .peer = peer, .delay = delay };
    return &ends[end_count++];
}

static void end_watch(End *end, int fd)
{
    end->fd = fd;
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
    epoll_ctl(poller, EPOLL_CTL_ADD, fd, &(struct epoll_event){ EPOLLIN, { end } });
}

static void end_close(End *end, bool resets)
{
    if (end->fd < 0)
        return;
    if (resets)
        setsockopt(end->fd, SOL_SOCKET, SO_LINGER, &(struct linger){ 1, 0 }, sizeof(struct linger));
    close(end->fd);
    end->fd = -1;
}

static void item_add(End *end, Kind kind, const char *data, size_t size)
{
    Item *item = calloc(1, sizeof *item + size);
    if (!item)
        fail("out of memory");

    double time = now();
    item->kind = kind;
    item->size = size;
    item->due = (time > end->earliest ? time : end->earliest) + end->delay;
    if (size)
        memcpy(item->data, data, size);
    *(end->head ? &end->tail->next : &end->head) = item;
    end->tail = item;
}

/* ---- receiving ---- */

static void connection_accept(const End *listener)
{
    int fd = accept(listener->fd, NULL, NULL);
    if (fd < 0)
        return;

    End *client = end_new(listener->node, listener->peer, listener->delay);
    End *server = end_new(listener->peer, listener->node, listener->delay);
    client->other = server;
    server->other = client;
    client->earliest = now() + 2 * listener->delay;
    end_watch(client, fd);
    item_add(client, DIAL, NULL, 0);
}

static void end_read(End *end)
{
    static char data[65536];
    ssize_t size = recv(end->fd, data, sizeof data, MSG_DONTWAIT);
    if (size <= 0) {
        printf("event %.3f %s %d %d\n", now(), size ? "reset" : "close", end->node, end->peer);
        item_add(end, size ? RESET : CLOSE, NULL, 0);
        end_close(end, false);
        return;
    }

    counts.bytes[end->node] += size;
    for (char *at = data; (at = memmem(at, (size_t)(data + size - at), MARK, strlen(MARK))); at++)
        counts.copies++;
    item_add(end, DATA, data, (size_t)size);
}

/* ---- passing on ---- */

static void dial(End *client)
{
    if (client->fd < 0)
        return;

    struct sockaddr_in from = address(client->peer, client->node, 0), to = address(-1, client->peer, port);
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    if (fd < 0)
        fail("too many sockets");
    setsockopt(fd, IPPROTO_TCP, TCP_SYNCNT, &(int){ 1 }, sizeof(int));
    if (bind(fd, (struct sockaddr *)&from, sizeof from) || connect(fd, (struct sockaddr *)&to, sizeof to)) {
        close(fd);
        end_close(client, true);
        return;
    }

    end_watch(client->other, fd);
    printf("event %.3f open %d %d\n", now(), client->node, client->peer);
}

/* Returns false if the receiver has not taken all of the item. */
static bool item_pass(End *end, Item *item, double time)
{
    if (item->kind == DIAL)
        dial(end);
    if (item->kind == CLOSE || item->kind == RESET)
        end_close(end->other, item->kind == RESET);
    if (item->kind != DATA || end->other->fd < 0)
        return true;

    int late_ms = (int)((time - item->due) * 1000);
    counts.late[late_ms < MAX_LATE_MS ? late_ms : MAX_LATE_MS - 1]++;
    ssize_t sent = send(end->other->fd, item->data + item->sent, item->size - item->sent, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent > 0)
        item->sent += (size_t)sent;
    return item->sent == item->size;
}

/* Passes on what is due.  Returns the time of the next item. */
static double end_pump(End *end, double time)
{
    while (end->head) {
        Item *item = end->head;
        if (is_cut && end->node + end->peer == 1)
            return item->due = time + end->delay;
        if (item->due > time)
            return item->due;
        if (!item_pass(end, item, time))
            return item->due = time + 0.1;

        end->head = item->next;
        free(item);
    }
    return time + 1;
}

/* ---- control ---- */

static int late_quantile(double share)
{
    long all = 0, sum = 0;
    for (int ms = 0; ms < MAX_LATE_MS; ms++)
        all += counts.late[ms];
    for (int ms = 0; ms < MAX_LATE_MS; ms++) {
        sum += counts.late[ms];
        if ((double)sum >= share * (double)all)
            return ms;
    }
    return MAX_LATE_MS;
}

static void counts_print(void)
{
    printf("totals %ld %d %d", counts.copies, late_quantile(0.5), late_quantile(0.99));
    for (int i = 0; i < MAX_NODES; i++)
        printf(" %ld", counts.bytes[i]);
    puts("");
}

/* Returns false at the end of the input. */
static bool order_read(void)
{
    char order;
    if (read(STDIN_FILENO, &order, 1) < 1)
        return false;

    if (order == 'z')
        memset(&counts, 0, sizeof counts);
    else if (order == 'p')
        counts_print();
    else if (order == 'c' || order == 'h')
        is_cut = order == 'c';
    return true;
}

/* Reads a number below `limit`, and the character after it. */
static int number_take(char **text, int limit)
{
    char *after;
    long number = strtol(*text, &after, 10);
    if (after == *text || number < 0 || number >= limit)
        fail("a number is missing or out of range");
    *text = after + (*after != '\0');
    return (int)number;
}

static void link_listen(char *text)
{
    int from = number_take(&text, MAX_NODES);
    int to = number_take(&text, MAX_NODES);
    End *end = end_new(from, to, number_take(&text, 100000) / 1000.0);
    end->listens = true;

    struct sockaddr_in own = address(from, to, port);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    if (fd < 0)
        fail("too many sockets");
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, sizeof(int));
    if (bind(fd, (struct sockaddr *)&own, sizeof own) || listen(fd, 16))
        fail("an address is in use; choose another NET");
    end_watch(end, fd);
}

/* Waits for the next item or input, and handles it.  Returns false at the end of stdin. */
static bool step(void)
{
    enum { BATCH = 64 };
    double time = now(), next = time + 1;
    for (int i = 0; i < end_count; i++) {
        double due = end_pump(&ends[i], time);
        next = due < next ? due : next;
    }

    struct epoll_event events[BATCH];
    double wait = next - now();
    int ready = epoll_wait(poller, events, BATCH, wait > 0 ? (int)(wait * 1000) + 1 : 0);
    for (int i = 0; i < ready; i++) {
        End *end = events[i].data.ptr;
        if (!end && !order_read())
            return false;
        if (end && end->listens)
            connection_accept(end);
        else if (end && end->fd >= 0)
            end_read(end);
    }
    return true;
}

int main(int argc, char **argv)
{
    if (argc < 3)
        fail("usage: proxy NET PORT FROM:TO:MS ...");
    net = number_take(&argv[1], 255);
    port = number_take(&argv[2], 65536);
    poller = epoll_create1(0);
    setlinebuf(stdout);

    for (int i = 3; i < argc; i++)
        link_listen(argv[i]);
    epoll_ctl(poller, EPOLL_CTL_ADD, STDIN_FILENO, &(struct epoll_event){ EPOLLIN, { NULL } });
    puts("up 0");

    double stop = now() + LIFETIME_S;
    while (now() < stop && step())
        continue;
    counts_print();
    return 0;
}
