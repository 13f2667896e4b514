/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The common part of the declarations of protocols, overlays, networks and other parts of a scenario. */
#pragma once
#include "core/param.h"

typedef struct {
    const char *name;           /* value of `kind` in the scenario */
    const char *summary;        /* description in one line, shown by `banyan list` */
    const char *source;         /* the paper, RFC or file format that the variant follows */
    const char *omits;          /* (optional) features of the original (see `source`) that are not simulated */
    const char *note;           /* (optional) advice: when to use another variant, or which keys to set */
    const Param *params;        /* table of the keys, ended by PARAM_END; NULL if there are no keys */
    size_t config_size;         /* size in bytes of the configuration that `params` fills */

    /* (optional) Called after all keys were parsed without an error.  Reports invalid combinations of keys with
     * keys_fault().  Can also load files into `config`. */
    void (*check)(void *config, const Keys *keys);

    /* (optional) Frees what check() loaded; the fields in `params` are freed automatically. */
    void (*clear)(void *config);
} Variant;

/* A plug-in is a shared library for the option --plugin.  Its source has the line BANYAN_PLUGIN after the includes, and
 * at least one list of the parts that it adds, for example
 *     const Protocol *const banyan_protocols[] = { &my_protocol, NULL };
 * The other lists are banyan_networks, banyan_overlays, banyan_workloads, banyan_failures and banyan_metrics.
 *
 * BANYAN_CONTRACT is the version of these headers.  The program loads only the plug-ins that were built with
 * its own version.
 *
 * With --threads, the functions of a plug-in can run at the same time for different nodes.  So they must not change
 * static variables, and a function of one node must not read what another node changes. */
#define BANYAN_CONTRACT 26
#define BANYAN_EXPORT __attribute__((visibility("default")))
#define BANYAN_PLUGIN \
    extern BANYAN_EXPORT const unsigned banyan_contract; \
    const unsigned banyan_contract = BANYAN_CONTRACT; \
    _Pragma("GCC diagnostic ignored \"-Wmissing-field-initializers\"") \
    _Pragma("GCC visibility push(hidden)")
