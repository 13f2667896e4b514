/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Recognizes a communication model that is written as the kind of a workload or protocol. */
#include <string.h>

#include "core/fault.h"
#include "core/synonym.h"
#include "scenario/hint/hint.h"
#include "scenario/layers.h"

typedef struct {
    const char *words;    /* as in core/synonym.h */
    const char *sections; /* those that it needs besides [process] */
    const char *example;  /* in scenarios/ipc */
    const char *over;     /* the value of [protocol] over that uses the model; NULL: none */
} ModelGuide;

#define TRAFFIC ", [producer NAME] and [consumer NAME]"

static const ModelGuide guides[] = {
    { "rpc rpc-client grpc request-reply", "[rpc NAME] and [rpc-client NAME]", "rpc-server-crash", "rpc" },
    { "socket sockets socket-server socket-client", "[socket-server NAME] and [socket-client NAME]", "socket-steps",
      "stream" },
    { "zeromq zmq 0mq proxy", "[zmq NAME]" TRAFFIC, "zeromq-pipeline", "zeromq" },
    { "queue message-queue mom producer consumer", "[queue NAME]" TRAFFIC, "queue-receiver-away", "queue" },
    { "amqp rabbitmq broker amqp-queue exchange binding", "[broker NAME], [amqp-queue BROKER.NAME]" TRAFFIC,
      "amqp-consumer-crash", NULL },
    { "mq ibm-mq qmgr mq-queue channel", "[qmgr NAME], [mq-queue QMGR.NAME], [channel NAME]" TRAFFIC, "mq-leaf-hub-hq",
      NULL },
};

/* Returns NULL unless the word means a communication model. */
static const ModelGuide *guide_for(const char *word)
{
    for (size_t i = 0; i < G_N_ELEMENTS(guides); i++)
        if (synonyms_contain(guides[i].words, word))
            return &guides[i];
    return NULL;
}

const SectionKind *model_guess_section(const char *word)
{
    const ModelGuide *guide = guide_for(word);
    g_auto(GStrv) names = g_strsplit(guide ? guide->words : "", " ", -1);
    for (char **name = names; *name; name++)
        if (section_kind(*name))
            return section_kind(*name);
    return NULL;
}

/* Does nothing if `faults` has an error already. */
static void report_guess(const Section *section, const char *kind, Faults *faults)
{
    bool is_traffic = strcmp(section->kind, "workload") == 0 || strcmp(section->kind, "protocol") == 0;
    const ModelGuide *guide = is_traffic ? guide_for(kind) : NULL;
    if (!guide || category_find(category_of(section->kind), kind, NULL) || faults_count(faults))
        return;

    g_autoptr(GString) carrier = g_string_new("");
    if (guide->over && strcmp(section->kind, "protocol") == 0)
        g_string_printf(carrier, ".  To carry a multicast protocol instead, write over = %s", guide->over);

    faults_add(faults, section_entry(section, "kind")->line, section->title, "kind",
               "'%s' is not a %s; replace this section with [process NAME], %s, as in scenarios/ipc/%s.ini "
               "('banyan examples DIR' copies it)%s",
               kind, section->kind, guide->sections, guide->example, carrier->str);
}

static void search_layer(const Ini *layer, Faults *faults)
{
    FOR_SECTIONS (section, layer->sections) {
        const Entry *kind = section_entry(section, "kind");
        if (kind)
            report_guess(section, kind->value, faults);
    }
}

char *model_guess_error(const Layers *layers, const char *path, LineMap *map)
{
    g_autoptr(Faults) faults = faults_new_mapped(path, map);
    search_layer(layers->file, faults);
    for (guint i = 0; i < layers->of_variants->len; i++)
        search_layer(layers->of_variants->pdata[i], faults);
    for (guint i = 0; i < layers->of_cases->len; i++)
        search_layer(layers->of_cases->pdata[i], faults);
    search_layer(layers->sets, faults);

    for (guint i = 0; i < layers->swept->sections->len; i++) {
        const Section *swept = layers->swept->sections->pdata[i];
        for (char **value = layers->axes[i].values; *value && section_entry(swept, "kind"); value++)
            report_guess(swept, *value, faults);
    }
    return faults_count(faults) ? faults_text(faults) : NULL;
}
