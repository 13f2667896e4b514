/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Types and functions that [socket-server NAME] (socket.c) and [socket-client NAME] (socket_client.c) share. */
#pragma once
#include "ipc/socket/socket.h"
#include "model/model.h"
#include "model/tcp_keys.h"

/* Socket options of [socket-server NAME] and [socket-client NAME]. */
typedef struct {
    int type, route;
    uint64_t sndbuf, rcvbuf;
    SimTime linger, time_wait;
    char *keepalive;
    StreamTuning tuning;
} SocketKeys;

/* Scenario parameters for the socket options.  The type Config must have a member `keys` of type SocketKeys. */
#define SOCKET_KEYS(Config) \
    { "type", PARAM_CHOICE, offsetof(Config, keys.type), "stream", 0, 0, \
      "stream or datagram (also written dgram)", "stream|datagram|dgram" }, \
    { "sndbuf", PARAM_SIZE, offsetof(Config, keys.sndbuf), "208 KiB", 1, 0x1p40, "size of the send buffer", NULL }, \
    { "rcvbuf", PARAM_SIZE, offsetof(Config, keys.rcvbuf), "208 KiB", 1, 0x1p40, "size of the receive buffer", NULL }, \
    TCP_KEYS(Config, keys.tuning, keys.keepalive), \
    { "linger", PARAM_DURATION, offsetof(Config, keys.linger), "off", 0, 0x1p62, \
      "maximum time that close() waits for the last acknowledgement; 0 s: reset the connection; off: do not " \
      "wait", NULL }, \
    { "time-wait", PARAM_DURATION, offsetof(Config, keys.time_wait), "0 s", 0, 0x1p62, \
      "how long the side that closes first keeps its port reserved", NULL }, \
    MODEL_ROUTE(Config, keys.route)

#define SOCKET_CONTRASTS(params) \
    KEY_CONTRASTS(params, { "type", "over a connection (TCP)", "type = stream" }, \
                  { "type", "over datagrams (UDP)", NULL }, \
                  { "sndbuf", "send buffer {sndbuf}", NULL }, { "rcvbuf", "receive buffer {rcvbuf}", NULL })

#define SOCKET_HEADINGS(params) \
    KEY_FACTS(params, { "sndbuf", KEY_HEADING, "send buffer" }, { "rcvbuf", KEY_HEADING, "receive buffer" })

typedef enum { ANSWER_NONE, ANSWER_ECHO, ANSWER_AT_END } SocketAnswer;

typedef struct {
    SocketKeys keys;
    char *processes, *process, *address;
    const char *processes_key;          /* the key that the user wrote: "processes" or "process" */
    uint32_t port, node;                /* parts of `address`; node is NODE_NONE without an address */
    int overflow, answer;
    uint32_t backlog, threads;
    bool reuse;
    SimTime start, accept_after;
    Distribution accept_delay, read_delay;
    uint64_t answer_size, read_size;
} SocketServerConfig;

typedef struct {
    const SocketServerConfig *config;
    GPtrArray *programs;                /* elements: Program * */
    Address *places;                    /* where each program listens */
    char datagram[SOCKET_DATAGRAM_MAX]; /* the last one that was received */
    uint64_t accepted, datagrams, received, answered, failures, bind_failures;
} SocketServer;

extern const ModelKind model_socket_client;

/* Returns the sizes (uint64_t) of the messages on each connection of a [socket-client NAME]. */
const GArray *socket_client_sizes(const void *config);

/* Sends `size` bytes on a stream.  Returns 0, or the error that has ended the transfer. */
G_GNUC_WARN_UNUSED_RESULT
int socket_send_all(Process *self, int fd, uint64_t size);

void socket_keys_read(SocketKeys *config, const Keys *keys);  /* reads idle, interval and probes from `keepalive` */
int socket_keys_open(const SocketKeys *keys, Process *self);                /* opens a socket with these `keys` */
