/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns the declaration of a family (analysis/choose/families.h) into the keys of a scenario.
 *
 * Values can refer to units of the question: H is the time to hand over a publication and get a reply, P the unit of
 * timer periods, C the copies of the workload that the median uplink can carry, W the packets published in the time
 * allowed, and R the rate that a single publication needs. */
#include <math.h>
#include <string.h>

#include "analysis/choose/contender.h"
#include "core/defaults.h"
#include "report/format/measure.h"
#include "scenario/defaults/transport.h"
#include "scenario/parents.h"
#include "scenario/sites.h"

enum {
    PIECE_LEAST = 1000,  /* B */
    WINDOW_LEAST = 8,    /* the least W */
    WINDOW_MOST = 30000, /* twice as many still fit the buffers of all protocols */
};

#define LEFT_OUT "-"
#define GROUP_OVERLAY_KEY "group.overlay" /* stands for this key of the only group */

typedef enum { SYMBOL_WORD, SYMBOL_COUNT, SYMBOL_SECONDS, SYMBOL_BYTES_PER_SECOND } SymbolType;

/* A unit of the question, or a key with its value. */
typedef struct {
    const char *name;
    SymbolType type;
    double number;
    const char *word; /* for SYMBOL_WORD */
} Symbol;

enum { UNITS = 5 };
typedef struct {
    Symbol list[UNITS + MAX_DIMENSIONS];
    guint count;
} SymbolTable;

/* `pieces` is the number of packets that each packet of the file becomes. */
static SymbolTable units_of(const QuestionScale *scale, double pieces)
{
    double in_time = scale->span_s > 0 ? fmin(scale->growth, scale->allowed_s / scale->span_s) : 1;
    double window = fmax(in_time * scale->publications, 1) * scale->packets / scale->publications * pieces;
    Symbol rate = { "R", scale->span_s > 0 ? SYMBOL_WORD : SYMBOL_BYTES_PER_SECOND, scale->rate, LEFT_OUT };
    return (SymbolTable){ .count = UNITS,
                          .list = {
                              { "H", SYMBOL_SECONDS, scale->handover_s, NULL },
                              { "P", SYMBOL_SECONDS, scale->period_s, NULL },
                              { "C", SYMBOL_COUNT, scale->upload / scale->rate, NULL },
                              { "W", SYMBOL_COUNT, CLAMP(window, WINDOW_LEAST, WINDOW_MOST), NULL },
                              rate,
                          } };
}

static const Symbol *symbol_find(const SymbolTable *symbols, const char *name)
{
    for (guint i = 0; i < symbols->count; i++)
        if (g_strcmp0(symbols->list[i].name, name) == 0)
            return &symbols->list[i];
    return NULL;
}

static double number_of(const char *text)
{
    return g_ascii_strtod(text, NULL);
}

/* Evaluates a word, a symbol, or one operation with a symbol and a number: a sum, a product or a power. */
static Symbol evaluate(const SymbolTable *symbols, const char *text)
{
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    guint count = g_strv_length(words);
    const Symbol *first = symbol_find(symbols, words[0]), *last = symbol_find(symbols, words[count - 1]);
    const Symbol *unit = first ? first : last;
    Symbol value = unit ? *unit : (Symbol){ .type = SYMBOL_WORD, .number = number_of(text), .word = text };
    if (count == 1 || (!first && !last))
        return value;

    if (value.type == SYMBOL_WORD)
        value.type = SYMBOL_COUNT;
    if (first)
        value.number += number_of(words[2]);
    else if (count == 2)
        value.number *= number_of(words[0]);
    else
        value.number = pow(number_of(words[0]), value.number);
    return value;
}

static double three_digits(double number)
{
    g_autofree char *text = digits_format("%.2e", number);
    return number_of(text);
}

/* Returns a value as in a scenario.  Free it. */
static char *value_text(const Symbol *value)
{
    if (value->type == SYMBOL_WORD)
        return g_strdup(value->word);
    if (value->type == SYMBOL_COUNT)
        return format_number(ceil(value->number));
    if (value->type == SYMBOL_SECONDS)
        return format_duration(llround(fmin(three_digits(value->number), 1e9) * SIM_S));

    bool fast = 8 * value->number >= 1e6;
    g_autofree char *number = format_number(three_digits(8 * value->number / (fast ? 1e6 : 1e3)));
    return g_strconcat(number, fast ? " Mbit/s" : " kbit/s", NULL);
}

/* Evaluates the condition "KEY = VALUE" or "KEY != VALUE".  NULL is true. */
static bool applies(const SymbolTable *symbols, const char *when)
{
    if (!when)
        return true;

    g_auto(GStrv) words = g_strsplit(when, " ", 3);
    const Symbol *symbol = symbol_find(symbols, words[0]);
    bool equal = symbol && symbol->type == SYMBOL_WORD && strcmp(symbol->word, words[2]) == 0;
    return equal == (strcmp(words[1], "=") == 0);
}

/* ---- dimensions ---- */

static void dimension_add(Contender *contender, const FamilyKey *row)
{
    g_assert(contender->dimension_count < MAX_DIMENSIONS);
    uint8_t *start = &contender->start.of[contender->dimension_count];
    Dimension *dimension = &contender->dimensions[contender->dimension_count++];
    *dimension = (Dimension){ .key = row->key,
                              .when = row->when,
                              .values = owner_take(contender->owner, parse_list(row->values)),
                              .optional = row->optional };

    SymbolTable units = units_of(contender->scale, 1);
    double bound = row->start ? evaluate(&units, row->start).number : -INFINITY;
    for (char *value; (value = dimension->values[dimension->count]); dimension->count++) {
        bool marked = *value == '*';
        if (marked)
            memmove(value, value + 1, strlen(value));
        if (marked || number_of(value) <= bound)
            *start = (uint8_t)dimension->count;
        dimension->ordered = g_ascii_isdigit(*value);
    }
}

/* True if the workload can be split into packets, and the file leaves that open. */
static bool can_split(const Question *question, guint workload)
{
    const Part *part = question->base->scenarios[0]->workloads->pdata[workload];
    return params_find(part->variant->params, "packets") &&
           !ini_entry(question->common, "workload", part->name, "packets") &&
           !ini_entry(question->common, "workload", part->name, "packet-groups");
}

static bool needs_connection(const QuestionScale *scale, double bytes)
{
    return (scale->limited || isfinite(scale->bottleneck)) && bytes > LARGE_PACKET;
}

/* A node forwards the first packet while it still receives the others, which can decide whether a deadline is met.  The
 * search begins with packets, because a setting that needs them is no single step away from one that does not. */
static void add_pieces_for_deadline(Contender *contender, double bytes)
{
    const double least_share = 0.02; /* of the deadline; a shorter transmission leaves nothing to gain */
    const QuestionScale *scale = contender->scale;
    bool has_deadline = contender->question->base->scenarios[0]->settings.deadline >= 0;
    if (!has_deadline || bytes < 2 * PIECE_LEAST || bytes / scale->bottleneck < least_share * scale->allowed_s)
        return;

    const char *values = bytes < 4 * PIECE_LEAST ? "1, *2" : "1, *4";
    dimension_add(contender, &(FamilyKey){ .key = "pieces", .values = values, .optional = true });
}

/* For large publications, adds the dimensions "pieces" (packets needed to restore one) and "code" (the expansion factor
 * of the erasure code). */
static void add_pieces(Contender *contender)
{
    static const char *const lists[] = { "1", "1, 8", "1, 8, 32", "1, 8, 32, 128" };
    const QuestionScale *scale = contender->scale;
    bool coded = contender->family->flags & FAMILY_CODED, stream = scale->span_s > 0;
    double bytes = 0;
    for (guint w = 0; w < contender->question->base->scenarios[0]->workloads->len; w++)
        if (can_split(contender->question, w))
            bytes = fmax(bytes, scale->workloads[w].bytes);

    guint steps = (bytes >= 8 * PIECE_LEAST) + (bytes >= 32 * PIECE_LEAST) + (bytes >= 128 * PIECE_LEAST);
    if (!steps || !(coded || needs_connection(scale, bytes))) {
        add_pieces_for_deadline(contender, bytes);
        return;
    }

    /* In a stream, the publications themselves keep all links busy, so it needs fewer pieces. */
    dimension_add(contender, &(FamilyKey){ .key = "pieces", .values = lists[steps], .start = stream ? "8" : "32" });
    dimension_add(contender, &(FamilyKey){ .key = "code",
                                           .values = "1, 1.125, 1.25, 1.5, 2",
                                           .start = coded ? "1.5" : "1",
                                           .optional = true });
}

static void add_scope(Contender *contender, const char *key, const char *values)
{
    dimension_add(contender, &(FamilyKey){ .key = key, .values = values });
    contender->scope_count = contender->dimension_count;
}

/* An overlay of the members needs a single group, which receives all workloads. */
static bool publishes_to_one_group(const Question *question, const Scenario *scenario)
{
    if (scenario->groups->len != 1)
        return false;

    const Group *group = scenario->groups->pdata[0];
    FOR_PARTS (workload, scenario->workloads) {
        const Entry *target = ini_entry(question->common, "workload", workload->name, "group");
        if (!target || strcmp(target->value, group->name) != 0)
            return false;
    }
    return true;
}

/* These keys decide which nodes an overlay connects.  They change most, so they are searched first. */
static void add_overlay_scope(Contender *contender, const Scenario *scenario)
{
    if (scenario_has_sites(scenario))
        add_scope(contender, "overlay.by-site", scenario_limits_sites(scenario) ? "-, *yes" : "*-, yes");
    if (publishes_to_one_group(contender->question, scenario))
        add_scope(contender, GROUP_OVERLAY_KEY, "-, *members");
}

void values_add_dimensions(Contender *contender)
{
    const Question *question = contender->question;
    const Scenario *scenario = question->base->scenarios[0];
    if (!question->overlay_stays)
        add_overlay_scope(contender, scenario);

    for (size_t i = 0; contender->family->keys[i].key; i++) {
        FamilyKey row = contender->family->keys[i];
        if (question->overlay_stays && strcmp(row.key, "overlay.kind") == 0)
            row.values = scenario->overlay.variant->name;
        if (row.directed && scenario_is_directed(scenario))
            row.values = row.directed;
        dimension_add(contender, &row);
    }

    /* Datagrams save more than whole publications do, but with loss they may need the packets.  So they come first. */
    bool lossy = contender->scale->lossy;
    if (lossy)
        dimension_add(contender, &(FamilyKey){ .key = "protocol.over", .values = "-, *connection" });
    add_pieces(contender);
    if (!lossy && scenario->failures->len)
        dimension_add(contender, &(FamilyKey){ .key = "protocol.over", .values = "*-, connection" });
}

/* ---- the keys of a setting ---- */

/* Returns the numeric value of a dimension in this setting; 1 if the contender has no such dimension. */
static double picked(const Contender *contender, const Picks *picks, const char *key)
{
    for (guint i = 0; i < contender->dimension_count; i++)
        if (strcmp(contender->dimensions[i].key, key) == 0)
            return number_of(contender->dimensions[i].values[picks->of[i]]);
    return 1;
}

/* Sets a key such as "protocol.fanout", unless the question has decided it. */
static void key_set(Ini *keys, const Question *question, const char *path, const char *value)
{
    const char *dot = strchr(path, '.');
    if (!dot || strcmp(value, LEFT_OUT) == 0)
        return;
    g_autofree char *section = g_strndup(path, (size_t)(dot - path));
    bool is_of_overlay = strcmp(section, "overlay") == 0 || strcmp(path, "scenario.settle") == 0;
    if (is_of_overlay && question->overlay_stays)
        return;

    const char *name = NULL;
    if (strcmp(path, GROUP_OVERLAY_KEY) == 0)
        name = ((const Group *)question->base->scenarios[0]->groups->pdata[0])->name;
    if (!ini_entry(question->common, section, name, dot + 1))
        sections_set(keys, section, name, dot + 1, value);
}

/* Splits the large workloads.  Returns the size of the largest message, B. */
static double split_workloads(Ini *keys, const Contender *contender, double pieces, double packets)
{
    const GPtrArray *parts = contender->question->base->scenarios[0]->workloads;
    g_autofree char *sent = format_number(packets), *needed = format_number(pieces);
    double largest = 0;
    for (guint w = 0; w < parts->len; w++) {
        const WorkloadSize *size = &contender->scale->workloads[w];
        bool split = pieces > 1 && size->bytes >= pieces * PIECE_LEAST && can_split(contender->question, w);
        largest = fmax(largest, size->bytes / (split ? pieces : MAX(size->needed, 1)));
        if (!split)
            continue;

        const char *name = ((const Part *)parts->pdata[w])->name;
        sections_set(keys, "workload", name, "packets", sent);
        if (packets > pieces)
            sections_set(keys, "workload", name, "needed", needed);
    }
    return largest;
}

/* Adds the keys whose defaults would differ between the overlays, so that the settings can stand in one file. */
static void complete_transport(Ini *keys, const Question *question)
{
    if (question->states_over && !ini_entry(keys, "protocol", NULL, "over"))
        key_set(keys, question, "protocol.over", "datagram");
    if (!question->connection_timeout)
        return;

    const Entry *over = ini_entry(question->common, "protocol", NULL, "over");
    const Entry *kind = ini_entry(keys, "overlay", NULL, "kind");
    const Overlay *overlay = kind ? (const Overlay *)category_find(category_of("overlay"), kind->value, NULL) : NULL;
    if (!over)
        over = ini_entry(keys, "protocol", NULL, "over");

    g_autofree char *timeout = format_duration(question->connection_timeout);
    if ((overlay && overlay->live) || (over && g_str_equal(over->value, "connection")))
        key_set(keys, question, "network.connection-timeout", timeout);
}

Ini *values_keys(const Contender *contender, const Picks *picks, double *packets)
{
    const Question *question = contender->question;
    double pieces = picked(contender, picks, "pieces");
    double sent = pieces > 1 ? floor(pieces * picked(contender, picks, "code")) : 1;
    SymbolTable symbols = units_of(contender->scale, sent);

    Ini *keys = ini_new();
    sections_set(keys, "protocol", NULL, "kind", contender->family->protocol);
    for (guint i = 0; i < contender->dimension_count; i++) {
        const Dimension *dimension = &contender->dimensions[i];
        if (!applies(&symbols, dimension->when))
            continue;
        Symbol value = evaluate(&symbols, dimension->values[picks->of[i]]);
        g_autofree char *text = value_text(&value);
        key_set(keys, question, dimension->key, text);
        value.name = dimension->key;
        symbols.list[symbols.count++] = value;
    }

    double largest = split_workloads(keys, contender, pieces, sent);

    /* The search splits publications, so each setting states its transport. */
    if (largest > LARGE_PACKET)
        key_set(keys, question, "protocol.over", "connection");
    else if (transport_wants_connections(question->base, question->base->scenarios[0]))
        key_set(keys, question, "protocol.over", "datagram");
    complete_transport(keys, question);
    *packets = contender->scale->packets * sent;
    return keys;
}
