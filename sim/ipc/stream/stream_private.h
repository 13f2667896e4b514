/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Internal declarations for stream*.c. */
#pragma once
#include <sys/queue.h>

#include "ipc/host/pause.h"
#include "ipc/host/slots.h"
#include "ipc/stream/stream.h"

/* A packet of a connection.  It contains a record, a part of a record, a FIN, or only control information. */
typedef struct Segment Segment;
struct Segment {
    Slot item;
    Segment *next;
    uint64_t seq;               /* sequence number of the first byte; a connection starts with 0 */
    uint32_t size;              /* bytes in this packet */
    uint32_t whole;             /* if `completes` is true: size of the complete record, bytes */
    bool completes;             /* true if the packet contains the last byte of a record */
    bool fin;                   /* true if no more data will follow */
    bool is_raw;                /* StreamOptions.is_raw of the sender */
    bool push;                  /* true if the receiver must acknowledge this segment immediately */
    bool hole;                  /* true if this acknowledgement reports a missing segment (fast retransmit) */
    uint64_t ack;               /* acknowledgement: all bytes before this sequence number were received */
    uint64_t edge;              /* end of the receive window: only bytes before this sequence number may be sent */
    SimTime sent;
    SimTime echo;               /* the receiver measures the round-trip time from this time; -1: no measurement */
    void *content;
    void (*release)(void *content);
    IpcTimer turn;              /* set while a record that arrived at a paused host waits for its turn */
    Connection *receiver;       /* valid with `turn` */
};

typedef struct { Segment *first, *last; } Segments;

typedef enum { END_FREE, END_CONNECTING, END_HALF, END_OPEN, END_FAILED } EndState;

typedef enum { KIND_SYN, KIND_SYN_ACK, KIND_DATA, KIND_FIN, KIND_ACK, KIND_PROBE, KIND_RST } SegmentKind;

/* The callbacks of ConnectionUser that have no record; one bit each. */
typedef enum { NOTICE_CONNECTED = 1, NOTICE_DRAINED = 2, NOTICE_FLUSHED = 4 } ConnectionNotice;

typedef struct Streams Streams;
typedef struct Congestion Congestion;

enum {
    STREAM_SEGMENT = 1460,      /* largest packet with congestion control, bytes */
    STREAM_PIECE = 16384,       /* largest packet without it, if the network limits bandwidth */
    FAST_RETRANSMIT = 3         /* number of later segments that must arrive before a missing one is retransmitted */
};

struct Connection {
    Streams *all;
    /* Ids of the two ends of the connection.  The lower 32 bits of an id are the index in Streams.ends.  The upper
     * 32 bits count how often the struct was reused. */
    uint64_t id, peer_id;
    uint64_t closed_id;         /* id of the last connection that used this struct and was closed without an error */
    Address here, peer;
    EndState state;
    bool orphan;                /* freed by its user, but still closing */
    bool paused, ended, ended_told, failed_told, fin_queued, fin_sent;
    bool suspect;               /* true from the loss of a packet until all data up to `recover` is acknowledged */
    bool blocked;               /* true if queued data must wait because the window is full */
    bool asked;                 /* true if the user waits for free buffer space */
    bool sndbuf_grows, rcvbuf_grows;
    unsigned deferred;          /* the ConnectionNotice bits that wait for the end of a pause of the host */
    const ConnectionUser *calls;
    void *user;
    StreamOptions options;
    Congestion *congestion;     /* owned; NULL: no congestion control */
    int error;
    uint32_t retries, probes;
    LIST_ENTRY(Connection) others;          /* links the connections of a host */
    STAILQ_ENTRY(Connection) spare;         /* links the connections in Streams.unused */
    Listener *listener;         /* the listener, until the connection is accepted; then NULL */

    Segments queued;            /* not yet sent */
    Segments lost;              /* known to be lost, sorted by seq */
    uint64_t queued_bytes;
    uint64_t una;               /* number of the first byte that the peer has not acknowledged */
    uint64_t sequence;          /* number of the next byte to send */
    uint64_t edge, pushed, recover, room_asked;
    uint64_t peer_buffer;
    SimTime base;               /* the retransmission timeout is measured from this time */
    SimTime progress;           /* options.user_timeout is measured from this time */
    SimTime last_sent;
    SimTime rto;                /* retransmission timeout */
    SimTime srtt;               /* smoothed round-trip time; -1: not measured yet */
    SimTime rttvar;             /* variation of the round-trip time */
    SimTime due;                /* expiry time of `timer` */

    Segments early;             /* received out of order, sorted by seq */
    Segments unread;
    uint64_t expected;          /* sequence number of the next byte to receive */
    uint64_t told_ack, told_edge;
    uint64_t unread_bytes, partial;
    uint32_t head_read, early_count;
    SimTime echo_sent;          /* when the peer sent the last segment that arrived in order */
    SimTime echo_at;            /* when the last segment arrived in order; -1: never */
    SimTime heard;
    bool has_missed;            /* a packet of either end was lost after `heard` */
    SimTime latency;            /* the longest of a recent hop of either end's packets */
    SimTime latency_since;      /* when that hop began */
    SimTime data_taken;         /* when the peer last acknowledged data or moved its window */
    uint64_t read_lately;       /* bytes that the user has read since `read_since`, for a buffer that grows */
    SimTime read_since;
    IpcTimer timer, keep_timer, wake_timer;
};

struct Listener {
    Streams *all;
    LIST_ENTRY(Listener) others;        /* links the listeners of a host */
    Address at;
    ListenerSettings settings;
    GQueue half;                /* connections whose handshake is not complete */
    GQueue full;                /* connections that the application has not accepted yet */
    uint32_t more;
    bool gone;                  /* the host of this listener went down */
};

typedef struct {
    LIST_HEAD(, Connection) ends;
    LIST_HEAD(, Listener) listeners;
    uint32_t ports_tried;       /* number of ports that were tried for outgoing connections */
} StreamHost;

struct Streams {
    Ipc *ipc;
    GPtrArray *ends;            /* all connections, also unused ones; elements: Connection * */
    STAILQ_HEAD(, Connection) unused;       /* unused connections; the one that ended first is reused first */
    Slots segments;
    StreamHost *hosts;
    SimTime idle_gain;          /* see stream_idle_gain() */
};

extern const Library stream_library;

static inline uint64_t segment_length(const Segment *segment) { return segment->size ? segment->size : 1; }
static inline bool fin_acknowledged(const Connection *end) { return end->fin_sent && end->una == end->sequence; }

/* stream.c */
Segment *segment_new(Streams *all);
void segment_free(Segment *segment, Streams *all);      /* also releases its content */
void segments_append(Segments *list, Segment *segment);
Segment *segments_pop(Segments *list);
void segments_insert(Segments *list, Segment *segment); /* keeps the list sorted by seq */
Connection *end_new(Streams *all, NodeId host, Address peer, const StreamOptions *options);
Connection *end_find(Streams *all, uint64_t id);        /* NULL: the connection is closed */
void end_release(Connection *end);                      /* frees one end of a connection; does not notify its user */
void end_finish(Connection *end);                       /* frees one end after both sides have closed the connection */
void end_fail(Connection *end, int error);              /* closes one end and reports the error to its user */
void end_tell(const Connection *end, const char *event, uint64_t number);

/* stream_activity.c */
bool end_waits_for_link(const Connection *end, SimTime timeout);    /* true if only a slow link explains its expiry */

/* stream_connect.c */
Listener *listener_find(Streams *all, Address at);
void connect_request(Streams *all, const Packet *packet);       /* handles a SYN */
void connect_answer(Streams *all, const Packet *packet);        /* handles a SYN-ACK */
void connect_finish(Connection *end, const Segment *segment);   /* handles the first packet after the SYN-ACK */
void connect_timer(Connection *end);

/* stream_send.c */
void send_packet(Connection *end, SegmentKind kind, Segment *segment);  /* adds the acknowledgement to `segment` */
void send_control(Connection *end, SegmentKind kind);   /* sends a packet without data */
void send_queued(Connection *end);
void send_reset(Streams *all, const Packet *packet);    /* answers a packet for an unknown connection */
void send_acknowledged(Connection *end, const Segment *segment);
/* Most acknowledgements are not simulated as packets.  Such an implicit acknowledgement takes effect after a delay. */
bool implicit_ack_pending(const Connection *end);       /* true if sent data waits for an implicit acknowledgement */
SimTime implicit_ack_time(const Connection *end);       /* time at which the implicit acknowledgement is due */
void implicit_ack_apply(Connection *end);               /* acknowledges the sent data, if the time has come */
void send_room_made(Connection *end);                   /* notifies the user that waits for free buffer space */

/* stream_congestion.c.  These functions have no effect on a connection without congestion control. */
Congestion *congestion_new(void);                       /* free with g_free() */
uint64_t congestion_edge(const Connection *end);        /* first byte after the congestion window */
void congestion_acknowledged(Connection *end, uint64_t bytes);          /* call after `bytes` bytes were acknowledged */
void congestion_duplicates(Connection *end, unsigned segments);         /* call after duplicate acknowledgements */
void congestion_timeout(Connection *end);
void congestion_resume(Connection *end, SimTime idle);  /* call before the first segment after an idle time */
bool congestion_retransmits(const Connection *end, bool hole);          /* true if lost segments may be resent now */

/* stream_retry.c */
SimTime retry_rto(const Connection *end);               /* the retransmission timeout without backoff */
void retry_measure(Connection *end, SimTime round_trip);
void retry_reset(Connection *end);                      /* resets the retry count and the exponential backoff */
void retry_schedule(Connection *end);                   /* sets the timer to the next retransmission or timeout */
void retry_at(Connection *end, SimTime due);            /* ensures that the timer expires at `due` or earlier */
void retry_lost(Connection *end, bool all);             /* retransmits the first lost segment, or all of them */
void retry_packet_lost(void *state, Packet *packet);
void retry_keepalive(Connection *end);                  /* starts the keepalive timer, if enabled */

/* stream_receive.c */
uint64_t receive_edge(const Connection *end);
void receive_discard(Streams *all, NodeId from, NodeId to);     /* reports data for a closed connection */
bool receive_segment(Connection *end, Packet *packet);  /* returns true if it has taken ownership of the segment */
void receive_deliver(Connection *end);                  /* passes received records and events to the user */
void receive_notify(Connection *end, ConnectionNotice notice);  /* calls the user; on a paused host, later */
