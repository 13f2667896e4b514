/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "core/intern.h"
#include "core/owner.h"
#include "report/judge/cell.h"
#include "report/judge/causes.h"

#include <string.h>

#include "core/compare.h"
#include "core/error.h"
#include "report/format/layout.h"
#include "report/judge/advised_keys.h"
#include "report/judge/overload.h"
#include "report/stored/query.h"
#include "report/stored/row_facts.h"
#include "report/stored/sweep.h"
#include "world/features/note_topics.h"
#include "world/observe/measure/histogram_names.h"

enum { MAX_CAUSES = 40, MAX_VARIANTS_NAMED = 8 };

/* The first of these that occurs is quoted. */
static const char *const load_topics[] = { REMARK_OVERLOAD,  REMARK_OVERFLOW,  REMARK_END_OVERLOADED,
                                           REMARK_SATURATED, REMARK_PEAK_LOAD, REMARK_LOAD_PASSED,
                                           REMARK_CROWDED };
enum { LOAD_TOPICS = G_N_ELEMENTS(load_topics), ADVICE_TOPIC = LOAD_TOPICS - 1 };

typedef struct {
    const char *topic, *text;
    const char *reason; /* remarks on one topic are merged only if they agree in this; may be NULL */
    double store_size;  /* see HISTOGRAM_STORE_NEEDED */
    gint64 run;
    guint variant, point;
    bool row_overloaded, variant_overloaded;
    bool has_label; /* the text itself says that it is about overload */
} Remark;

typedef struct {
    char *text;        /* NULL: none */
    const char *topic; /* interned */
    guint variant, point;
    guint rank; /* a remark with a lower rank replaces this one */
    bool has_label;
    double store_size;
} Quotation;

typedef enum { CAUSE_OTHER, CAUSE_HIGH_LOAD, CAUSE_OVERLOAD } CauseKind;

typedef struct {
    CauseKind kind;
    bool is_warning, texts_differ, points_differ;
    Quotation quoted, advice;
    gint64 last_run;
    guint total;  /* the sum of `runs` */
    guint runs[]; /* for each variant */
} Cause;

typedef struct {
    guint variants;
    GPtrArray *list;    /* Cause * */
    GHashTable *by_key; /* the same, by kind, topic and reason */
    Owner *owner;
} Causes;

/* ---- grouping ---- */

static Causes causes_new(Owner *owner, guint variants)
{
    return (Causes){ variants, owner_pointers(owner),
                     owner_take(owner, g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)), owner };
}

static Cause *find_or_add(Causes *causes, CauseKind kind, const Remark *remark)
{
    g_autofree char *key = g_strdup_printf("%d %s\n%s", kind, kind == CAUSE_OTHER ? remark->topic : "",
                                           remark->reason ? remark->reason : "");
    Cause *cause = g_hash_table_lookup(causes->by_key, key);
    if (cause)
        return cause;

    cause = owner_take_with(causes->owner, g_malloc0(sizeof(Cause) + causes->variants * sizeof(guint)), g_free);
    cause->kind = kind;
    g_ptr_array_add(causes->list, cause);
    g_hash_table_insert(causes->by_key, g_steal_pointer(&key), cause);
    return cause;
}

static void quote_if_better(Owner *owner, Quotation *quotation, const Remark *remark, guint rank)
{
    /* The largest store also suits the other runs. */
    if (quotation->text && quotation->rank <= rank && remark->store_size <= quotation->store_size)
        return;

    *quotation = (Quotation){ owner_take(owner, g_utf8_make_valid(remark->text, -1)),
                              g_intern_string(remark->topic),
                              remark->variant,
                              remark->point,
                              rank,
                              remark->has_label,
                              remark->store_size };
}

/* The remarks of one run must be added one after the other. */
static void causes_add(Causes *causes, const Remark *remark)
{
    guint topic = 0;
    while (topic < LOAD_TOPICS && strcmp(remark->topic, load_topics[topic]) != 0)
        topic++;

    CauseKind kind = CAUSE_OTHER;
    guint rank = 0;
    if (topic < LOAD_TOPICS) {
        kind = remark->variant_overloaded ? CAUSE_OVERLOAD : CAUSE_HIGH_LOAD;
        rank = remark->row_overloaded ? topic : LOAD_TOPICS + topic;
    }

    Cause *cause = find_or_add(causes, kind, remark);
    cause->is_warning |= !g_str_has_prefix(remark->topic, REMARK_NOTE);
    cause->texts_differ |= cause->quoted.text && strcmp(cause->quoted.text, remark->text) != 0;
    cause->points_differ |= cause->quoted.text && cause->quoted.point != remark->point;
    quote_if_better(causes->owner, &cause->quoted, remark, rank);
    if (topic == ADVICE_TOPIC)
        quote_if_better(causes->owner, &cause->advice, remark, rank);

    if (!cause->total || cause->last_run != remark->run) {
        cause->last_run = remark->run;
        cause->runs[remark->variant]++;
        cause->total++;
    }
}

static gint by_importance(gconstpointer a, gconstpointer b)
{
    const Cause *x = *(const Cause *const *)a, *y = *(const Cause *const *)b;
    return COMPARE(y->is_warning, x->is_warning) ?: COMPARE(y->total, x->total);
}

/* `scope` names the affected runs, and `origin` precedes the quotation.  `advice_setting` says where the advice comes
 * from.  Each may be "". */
static void add_notice(GPtrArray *notices, const Cause *cause, const char *scope, const char *origin,
                       const char *advice_setting)
{
    static const char *const labels[] = { "", [CAUSE_HIGH_LOAD] = "high load: ", [CAUSE_OVERLOAD] = "overloaded: " };
    g_autoptr(GString) text = g_string_new(scope);
    if (!cause->quoted.has_label)
        g_string_append(text, labels[cause->kind]);
    g_string_append(text, origin);
    g_string_append(text, cause->quoted.text);

    const char *advice = cause->advice.text;
    bool has_advice = advice && *advice && strcmp(advice, cause->quoted.text) != 0;
    if (has_advice && *advice_setting)
        g_string_append_printf(text, "  With %s, %s", advice_setting, advice);
    else if (has_advice)
        g_string_append_printf(text, "  %c%s", g_ascii_toupper(*advice), advice + 1);

    g_autofree char *printable = error_text(text->str);
    notices_add(notices, cause->is_warning ? NOTICE_WARNING : NOTICE_NOTE, "%s", printable);
}

void causes_of_run(const RunResult *result, const char *except, GPtrArray *notices)
{
    g_autoptr(Owner) owner = owner_new();
    Causes causes = causes_new(owner, 1);
    bool overloaded = overload_of_result(result);
    FOR_ITEMS (const RemarkRow, row, result->remarks)
        if (g_strcmp0(row->topic, except) != 0)
            causes_add(&causes, &(Remark){ .topic = row->topic, .text = row->text, .variant_overloaded = overloaded });

    g_ptr_array_sort(causes.list, by_importance);
    for (guint i = 0; i < causes.list->len; i++)
        add_notice(notices, causes.list->pdata[i], "", "", "");
}

/* ---- stored results ---- */

/* A remark that chance can cause counts only if all runs of its row have it. */
static const char remarks_query[] =
    "WITH setting AS (SELECT variant, point, count(*) AS runs FROM run WHERE " QUERY_RUNS " GROUP BY variant, point), "
    "found AS (SELECT topic, text, run, variant, point, count(*) OVER (PARTITION BY topic, variant, point) AS runs "
    "  FROM remark JOIN run ON run.id = remark.run WHERE " QUERY_RUNS ") "
    "SELECT topic, text, run, variant, point, ifnull(version, (SELECT value FROM meta WHERE key = 'version')) "
    "FROM found JOIN setting USING (variant, point) LEFT JOIN origin USING (run) "
    "WHERE found.runs = setting.runs OR 1 NOT IN (instr(topic, ?4), instr(topic, '" REMARK_NOTE "' || ?4)) "
    "ORDER BY run, topic";

static bool was_stored_with_label(const char *topic, const char *version)
{
    bool is_overload = strcmp(topic, REMARK_OVERLOAD) == 0 || strcmp(topic, REMARK_OVERFLOW) == 0;
    return is_overload && strverscmp(version, "0.7") < 0;
}

/* A failure has one topic, but may have had no effect for another reason in each run.  Returns the first text of the
 * variant with this reason, which `firsts` owns; NULL for other topics. */
static const char *reason_of(const Remark *remark, GHashTable *firsts)
{
    if (!g_str_has_prefix(remark->topic, REMARK_FAILURE) &&
        !g_str_has_prefix(remark->topic, REMARK_CHANCE REMARK_FAILURE))
        return NULL;

    /* Texts that differ only in their numbers give the same reason. */
    g_auto(GStrv) between_numbers = g_strsplit_set(remark->text, G_CSET_DIGITS ".", -1);
    g_autofree char *wording = g_strjoinv("", between_numbers);
    g_autofree char *key = g_strdup_printf("%u %s\n%s", remark->variant, remark->topic, wording);
    if (!g_hash_table_contains(firsts, key))
        g_hash_table_insert(firsts, g_strdup(key), g_strdup(remark->text));
    return g_hash_table_lookup(firsts, key);
}

/* Returns the size that the note of a run on a small store advises; 0 if the run has not recorded it. */
static double store_size_of_run(sqlite3_stmt *query, gint64 run)
{
    if (!query)
        return 0;

    sqlite3_reset(query);
    sqlite3_bind_int64(query, 1, run);
    return sql_next(query) ? sqlite3_column_double(query, 0) : 0;
}

static void read_remarks(const Samples *samples, const char *except, Causes *causes)
{
    g_autofree bool *rows_overloaded = g_new0(bool, row_count(samples) + 1);
    g_autofree bool *variants_overloaded = g_new0(bool, causes->variants + 1);
    FOR_ROWS (row, samples) {
        rows_overloaded[row_index(samples, row)] = overload_of_row(samples, row);
        variants_overloaded[row.variant] |= rows_overloaded[row_index(samples, row)];
    }

    g_autoptr(GHashTable) firsts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(sqlite3_stmt) sizes = sql_prepare_optional(
        samples->db, "SELECT max(low) FROM histogram WHERE run = ?1 AND name = '" HISTOGRAM_STORE_NEEDED "'");
    g_autoptr(sqlite3_stmt) row = query_of_runs(samples, remarks_query, REMARK_CHANCE);
    while (sql_next(row)) {
        Remark remark = { .text = query_text(row, 1), .run = sqlite3_column_int64(row, 2) };
        remark.topic = query_text(row, 0);
        if (g_str_has_prefix(remark.topic, REMARK_NOTE REMARK_STORE)) {
            const char *size = strchr(remark.topic, '='); /* 1.5.0 appended "=SIZE", and has no histogram */
            remark.store_size = size ? g_ascii_strtod(size + 1, NULL) : store_size_of_run(sizes, remark.run);

            remark.topic = intern_taken(g_strndup(remark.topic, strcspn(remark.topic, "=")));
        }

        RowId id;
        if (!samples_find_row(samples, query_text(row, 3), query_text(row, 4), &id) ||
            g_strcmp0(remark.topic, except) == 0)
            continue;

        remark.variant = id.variant;
        remark.point = id.point;
        remark.row_overloaded = rows_overloaded[row_index(samples, id)];
        remark.variant_overloaded = variants_overloaded[id.variant];
        remark.has_label = was_stored_with_label(remark.topic, query_text(row, 5));
        remark.reason = reason_of(&remark, firsts);
        causes_add(causes, &remark);
    }
}

static guint finished_runs(const Samples *samples, guint variant)
{
    guint runs = 0;
    for (guint p = 0; p < samples->points->len; p++)
        runs += row_facts(samples, (RowId){ variant, p })->runs;
    return runs;
}

char *cause_setting_text(const Samples *samples, int variant, int point)
{
    g_autoptr(GString) text = g_string_new("");
    if (variant >= 0 && samples->variants->len > 1)
        g_string_append(text, samples_variant(samples, (guint)variant));

    for (guint i = 0; point >= 0 && samples->points->len > 1 && i < samples->keys->len; i++) {
        const char *key = sweep_unique_name(samples, i);
        g_string_append_printf(text, "%s%s = %s", text->len ? ", " : "", key,
                               sweep_value(samples, (guint)point, i)->mark);
    }
    return error_text(text->str);
}

/* An overloaded variant can also have runs whose load is merely high.  These do not count. */
static guint affected_runs(const Samples *samples, const Cause *cause, guint variant)
{
    if (cause->kind != CAUSE_OVERLOAD || !cause->runs[variant])
        return cause->runs[variant];

    guint runs = 0;
    for (guint p = 0; p < samples->points->len; p++)
        runs += overload_run_count(samples, (RowId){ variant, p });
    return runs;
}

/* True if affected_runs() includes runs at other sweep points than the quoted one. */
static bool affects_other_points(const Samples *samples, const Cause *cause)
{
    if (cause->kind != CAUSE_OVERLOAD)
        return cause->points_differ;

    for (guint v = 0; v < samples->variants->len; v++)
        if (cause->runs[v] &&
            affected_runs(samples, cause, v) > overload_run_count(samples, (RowId){ v, cause->quoted.point }))
            return true;
    return false;
}

/* Returns a text such as "with tree, nodes = 5, ", or "".  The arguments are as for cause_setting_text().  Free it. */
static char *origin_text(const Samples *samples, const Cause *cause, int variant, int point)
{
    g_autofree char *setting = cause_setting_text(samples, variant, point);
    if (!*setting)
        return g_strdup("");

    bool is_example = point >= 0 && affects_other_points(samples, cause);
    return g_strdup_printf("%swith %s, ", is_example ? "for example, " : "", setting);
}

/* Writes a text such as "tree (2 of 5 runs), mesh: ", unless all runs have the cause.  Returns true if a variant has it
 * in only some of its runs. */
static bool write_scope(GString *out, const Samples *samples, const Cause *cause)
{
    guint partial_end = 0; /* before it, all variants get a count: "a, b (2 of 5 runs)" would seem to cover both */
    for (guint v = 0; v < samples->variants->len; v++) {
        guint runs = affected_runs(samples, cause, v);
        if (runs && runs < finished_runs(samples, v))
            partial_end = v + 1;
    }

    guint affected = 0;
    bool is_partial = partial_end > 0;
    for (guint v = 0; v < samples->variants->len; v++) {
        guint runs = affected_runs(samples, cause, v);
        if (!runs || ++affected > MAX_VARIANTS_NAMED)
            continue;

        g_autofree char *share = runs_share_text(samples, runs, finished_runs(samples, v));
        if (samples->variants->len == 1) {
            g_string_append_printf(out, "in %s", share);
            continue;
        }
        g_string_append_printf(out, "%s%s", out->len ? ", " : "", samples_variant(samples, v));
        if (v < partial_end)
            g_string_append_printf(out, " (%s)", share);
    }

    if (affected > MAX_VARIANTS_NAMED)
        g_string_append_printf(out, " and %u more", affected - MAX_VARIANTS_NAMED);
    g_string_append(out, ": ");
    if (affected == samples->variants->len && !is_partial)
        g_string_truncate(out, 0);
    return is_partial;
}

/* Returns the affected runs with the labels of the tables, as in: 2 of 5 runs of "tree".  Free the text. */
static char *scope_in_prose(const Samples *samples, const Cause *cause)
{
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    guint affected = 0, complete = 0;
    for (guint v = 0; v < samples->variants->len; v++) {
        guint runs = affected_runs(samples, cause, v);
        complete += runs >= finished_runs(samples, v);
        if (!runs || ++affected > MAX_VARIANTS_NAMED)
            continue;

        g_autofree char *share = runs_share_text(samples, runs, finished_runs(samples, v));
        GString *part = g_string_new(runs < finished_runs(samples, v) ? share : "all runs");
        if (samples->variants->len > 1)
            g_string_append_printf(part, " of \"%s\"", samples_label(samples, v));
        g_ptr_array_add(parts, g_string_free(part, FALSE));
    }

    if (affected > MAX_VARIANTS_NAMED)
        g_ptr_array_add(parts, g_strdup_printf("runs of %u more", affected - MAX_VARIANTS_NAMED));
    return complete == samples->variants->len ? g_strdup("all runs") : layout_list(parts);
}

/* The quotation comes from this variant and sweep point; each is -1 if it need not be named.  Free the text. */
static char *cause_in_prose(const Samples *samples, const Cause *cause, const char *scope, int variant, int point)
{
    static const char *const openings[] = { [CAUSE_OTHER] = "This concerns",
                                            [CAUSE_HIGH_LOAD] = "The load is high in",
                                            [CAUSE_OVERLOAD] = "Overload occurs in" };
    GString *text = g_string_new("");
    g_string_printf(text, "%s %s", openings[cause->kind], scope);

    bool names_point = point >= 0 && samples->points->len > 1;
    bool is_example = variant >= 0 || names_point;
    if (is_example)
        g_string_append(text, ". For example,");
    if (variant >= 0)
        g_string_append_printf(text, " in \"%s\"", samples_label(samples, (guint)variant));
    if (names_point) {
        g_autofree char *setting = sweep_phrase(samples, (guint)point);
        g_string_append_printf(text, " with %s", setting);
    }

    g_string_append_printf(text, "%s %s", is_example ? "," : ":", cause->quoted.text);
    return g_string_free(text, FALSE);
}

static void add_stored_notice(GPtrArray *notices, const Samples *samples, const Cause *cause)
{
    g_autoptr(GString) scope = g_string_new("");
    bool is_partial = write_scope(scope, samples, cause);
    bool has_several_variants = cause->runs[cause->quoted.variant] < cause->total;

    int variant = has_several_variants && cause->texts_differ ? (int)cause->quoted.variant : -1;
    if (variant >= 0 && !scope->len) /* or the quoted variant would seem to be the only one */
        g_string_assign(scope, "in all variants: ");

    int point = is_partial || cause->texts_differ ? (int)cause->quoted.point : -1;
    int advised = cause->advice.variant != cause->quoted.variant ? (int)cause->advice.variant : -1;
    g_autofree char *origin = origin_text(samples, cause, variant, point);
    g_autofree char *advice_setting = cause_setting_text(samples, advised, -1);
    add_notice(notices, cause, scope->str, origin, advice_setting);

    ResultNotice *notice = notices->pdata[notices->len - 1];
    notice->is_for_new_runs = g_str_has_prefix(cause->quoted.topic, REMARK_IDLE);
    g_autofree char *remark = notice->text;
    g_autofree char *places =
        advised_keys_text(samples, cause->advice.text ? cause->advice.topic : cause->quoted.topic, cause->runs);
    notice->text = g_strconcat(remark, places, NULL);

    g_autofree char *runs = scope_in_prose(samples, cause);
    if (cause->kind != CAUSE_OTHER || scope->len)
        notice->prose = cause_in_prose(samples, cause, runs, variant, point);
}

void causes_of_results(const Samples *samples, const char *except, GPtrArray *notices)
{
    g_autoptr(Owner) owner = owner_new();
    Causes causes = causes_new(owner, samples->variants->len);
    read_remarks(samples, except, &causes);
    g_ptr_array_sort(causes.list, by_importance);

    for (guint i = 0; i < MIN(causes.list->len, MAX_CAUSES); i++)
        add_stored_notice(notices, samples, causes.list->pdata[i]);
}
