/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Errors of the communication models.  A function returns a number >= 0 on success, or a negated error code such as
 * -IPC_EAGAIN.  If POSIX defines the error, the part after IPC_ is its POSIX name. */
#pragma once

#define IPC_ERRORS(X) \
    X(EADDRINUSE) X(EAGAIN) X(EALREADY) X(EBADF) X(ECONNABORTED) X(ECONNREFUSED) X(ECONNRESET) X(EDEADLK) \
    X(EDESTADDRREQ) X(EFSM) X(EHOSTUNREACH) X(EINPROGRESS) X(EINVAL) X(EISCONN) X(EMFILE) X(EMSGSIZE) X(ENETUNREACH) \
    X(ENOBUFS) X(ENODEV) X(ENOENT) X(ENOTCONN) X(ENOTSUP) X(EPIPE) X(EPROTO) X(EPROTONOSUPPORT) X(ETERM) X(ETIMEDOUT)

typedef enum {
    IPC_OK,
#define IPC_ERROR_NAME(name) IPC_##name,
    IPC_ERRORS(IPC_ERROR_NAME)
#undef IPC_ERROR_NAME
    IPC_ERROR_COUNT
} IpcError;

/* Returns the name of an error code, such as "ECONNREFUSED"; the code may be negative.  Returns "OK" for unknown
 * numbers. */
const char *ipc_error_name(int error);
