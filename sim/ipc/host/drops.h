/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reasons why a message of a communication model was not delivered. */
#pragma once

/* The list of reasons.  Each entry is X(name of the constant, name in metrics, text in reports). */
#define IPC_DROPS(X) \
    X(NO_SUBSCRIBER, "no-subscriber", "no subscriber") \
    X(HWM, "hwm", "queue full") \
    X(PEER_GONE, "peer-gone", "peer disconnected") \
    X(LINGER, "linger0", "closed before sending") \
    X(CONFLATED, "conflated", "replaced by a newer message") \
    X(UNROUTABLE, "unroutable", "no matching queue") \
    X(EXPIRED, "expired", "expired") \
    X(MAXLEN, "maxlen", "queue full") \
    X(REJECTED, "rejected", "rejected") \
    X(AUTO_ACK, "auto-ack", "consumer crashed") \
    X(RCVBUF_FULL, "rcvbuf-full", "receive buffer full") \
    X(LATE_REPLY, "late-reply", "late reply") \
    X(NONPERSISTENT_RESTART, "nonpersistent-restart", "not persistent, restart") \
    X(NONPERSISTENT_CHANNEL, "nonpersistent-channel", "not persistent, channel failed") \
    X(LINK_LOSS, "link-loss", "lost by the network") \
    X(DEAD_LETTER_MISSING, "dead-letter-missing", "no dead-letter queue") \
    X(DEAD_LETTER_CYCLE, "dead-letter-cycle", "dead-letter cycle") \
    X(PROTOCOL, "protocol", "protocol error") \
    X(CRASH, "crash", "crash") \
    X(DELETED, "deleted", "queue deleted")

typedef enum {
#define IPC_DROP_NAME(name, text, words) IPC_DROP_##name,
    IPC_DROPS(IPC_DROP_NAME)
#undef IPC_DROP_NAME
    IPC_DROP_REASONS
} IpcDrop;

extern const char *const ipc_drop_names[IPC_DROP_REASONS], *const ipc_drop_words[IPC_DROP_REASONS];
