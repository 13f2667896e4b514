/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Operations for the test cases in rows.c.  Each call prints one line with the socket, the
 * operation and its result, but no times. */
#pragma once

typedef struct Sock Sock;

/* Starts a test case. */
void fresh(const char *row);
/* Options: sndhwm=N rcvhwm=N linger=MS id=X immediate relaxed correlate conflate nodrop verbose mandatory
 * handover once reconnect=MS ping=MS timeout=MS ttl=MS buffers=BYTES watched.  once: do not reconnect.  watched: count
 * connections and disconnections.  The default of linger is 0. */
Sock *sock(const char *name, const char *type, const char *options);

/* Endpoints: "inproc://a", or "tcp://1" for the first port of this test case. */
void binds(Sock *sock, const char *endpoint);
void connects(Sock *sock, const char *endpoint);
void unbinds(Sock *sock, const char *endpoint);
void disconnects(Sock *sock, const char *endpoint);
void subscribes(Sock *sock, const char *topic);
void unsubscribes(Sock *sock, const char *topic);

/* Send without waiting; bars in `text` separate the frames. */
void sends(Sock *sock, const char *text);
void sends_part(Sock *sock, const char *text);      /* with ZMQ_SNDMORE */
void fills(Sock *sock, unsigned most);              /* sends until the queue is full; prints the number accepted */
void fills_parts(Sock *sock, unsigned most);        /* the same with messages of three frames */
void receives(Sock *sock);
void receives_all(Sock *sock);
void closes(Sock *sock);

void settle(void);                                  /* waits until all messages have arrived */
void waits(unsigned ms);

/* These wait for an event, for at most PATIENCE_MS.  Connections are counted since the socket was opened. */
enum { PATIENCE_MS = 30000 };
void awaits_connections(Sock *sock, unsigned wanted);
void awaits_disconnections(Sock *sock, unsigned wanted);
void awaits_message(Sock *sock);                    /* and receives it */
void awaits_room(Sock *sock);                       /* until the socket can send */
void rebinds(Sock *sock, const char *endpoint);     /* binds as soon as the endpoint is free */

void counts_disconnections(Sock *sock);
void sends_zeros(Sock *sock, unsigned bytes);

void rows(void);
void rows_connections(void);
void rows_timers(void);
void row_random(unsigned row);

/* Runs the random rows FIRST to LAST, if given as arguments; else all other rows. */
void rows_chosen(int argc, char **argv);
