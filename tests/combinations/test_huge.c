/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each key for a size, a count or a duration, set just beyond 2^31 and 2^32, gives the right result or a refusal.
 *
 * A value that overflows gives a result unlike that of its neighbor just below the edge.  If a size is cut, a metric
 * that has grown with it up to the edge is the same for twice that size. */
#include "combinations/subjects.h"
#include "fail.h"

#define EDGE_31 (UINT64_C(1) << 31)
#define EDGE_32 (UINT64_C(1) << 32)

static bool is_duration(const Param *key)
{
    return key->type == PARAM_DURATION || key->type == PARAM_DURATION_LAW;
}
static bool is_size(const Param *key)
{
    return key->type == PARAM_SIZE || key->type == PARAM_SIZE_LAW;
}

typedef struct {
    Draft *draft;
    char *key;
    guint compared, refused, expensive; /* how often a value had each of these outcomes */
} Trial;

typedef struct {
    double bytes, messages, seconds;
} Cost;

/* Returns the plan with this value of the key; NULL, and *error, if the scenario is refused. */
static Plan *plan_at(const Trial *trial, uint64_t value, const char *unit, GError **error)
{
    Draft *draft = trial->draft;
    draft_set(draft, "%s=%" G_GUINT64_FORMAT "%s", trial->key, value, unit);
    culprit_set(draft);
    g_ptr_array_add(draft->sets, NULL);
    Plan *plan = plan_parse("", 0, "empty.ini", (const char *const *)draft->sets->pdata, error);
    g_ptr_array_set_size(draft->sets, (gint)draft->sets->len - 1);
    draft_undo(draft, draft->sets->len - 1);
    return plan;
}

static Cost cost_of(const Plan *plan)
{
    uint64_t bytes;
    double messages;
    world_estimate(plan->scenarios[0], &bytes, &messages);
    return (Cost){ (double)bytes, messages, world_seconds(plan->scenarios[0]) };
}

/* A run that is too expensive for a test is judged by its estimate, which must not jump at the value either. */
static void estimate_is_smooth(const Trial *trial, const Cost *cost, uint64_t value, const char *unit)
{
    g_autoptr(Plan) plan = plan_at(trial, value - value / 1000, unit, NULL);
    Cost below = plan ? cost_of(plan) : *cost;
    if (!(fabs(cost->seconds / below.seconds - 1) < 0.02 && fabs(cost->bytes / below.bytes - 1) < 0.02))
        test_fail_printf("the estimate jumps from %g s and %g B to %g s and %g B at %" G_GUINT64_FORMAT "%s%s",
                         below.seconds, below.bytes, cost->seconds, cost->bytes, value, unit, culprit);
}

/* A refusal, before the run or at its start, must name the key, its section or the value. */
static void refusal_names_its_cause(const Trial *trial, uint64_t value, const GError *error)
{
    g_autofree char *section = g_strdup_printf("[%.*s", (int)strcspn(trial->key, "."), trial->key);
    g_autofree char *number = g_strdup_printf("%" G_GUINT64_FORMAT, value);
    const char *said = error->message;
    if (!strstr(said, strrchr(trial->key, '.') + 1) && !strstr(said, section) && !strstr(said, number))
        test_fail_printf("the refusal does not name %s: %s%s", trial->key, said, culprit);
}

/* Returns the metrics as a table from name to value.  NULL: the scenario is refused, or too expensive for a test; each
 * of these has a check of its own. */
static GHashTable *metrics_at(Trial *trial, uint64_t value, const char *unit)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(Plan) plan = plan_at(trial, value, unit, &error);
    Cost cost = plan ? cost_of(plan) : (Cost){ 0 };
    if (cost.bytes > 100e6 || cost.seconds > 0.1) {
        estimate_is_smooth(trial, &cost, value, unit);
        trial->expensive++;
        return NULL;
    }
    g_autoptr(RunResult) result = plan ? world_run(plan->scenarios[0], 1, &(Recording){ .threads = 1 }, &error) : NULL;
    if (!result) {
        refusal_names_its_cause(trial, value, error);
        trial->refused++;
        return NULL;
    }
    trial->compared++;
    GHashTable *values = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    for (guint i = 0; i < result->metrics->len; i++) {
        const MetricRow *row = &g_array_index(result->metrics, MetricRow, i);
        g_hash_table_insert(values, g_strdup(row->name), g_memdup2(&row->value, sizeof row->value));
    }
    return values;
}

/* Returns the name of a metric that differs by more than the share `tolerance`; NULL if there is none. */
static const char *difference(GHashTable *a, GHashTable *b, double tolerance)
{
    GHashTableIter all;
    gpointer name, value;
    for (g_hash_table_iter_init(&all, a); g_hash_table_iter_next(&all, &name, &value);) {
        const double *x = value, *y = g_hash_table_lookup(b, name);
        if (!y || fabs(*x - *y) > tolerance * fmax(fabs(*x), fabs(*y)))
            return name;
    }
    return NULL;
}

/* Times of events can change their order at any value, so a jump must also be missing between two values below. */
static void edge_is_smooth(Trial *trial, uint64_t edge, const char *unit)
{
    g_autoptr(GHashTable) above = metrics_at(trial, edge + 1, unit);
    g_autoptr(GHashTable) below = above ? metrics_at(trial, edge - 2, unit) : NULL;
    const char *name = below ? difference(below, above, 0.02) : NULL;
    g_autoptr(GHashTable) lower = name ? metrics_at(trial, edge - 5, unit) : NULL;
    if (lower && !difference(lower, below, 0.02))
        test_fail_printf("%s jumps at %" G_GUINT64_FORMAT "%s%s", name, edge, unit, culprit);
}

static void size_is_not_cut(Trial *trial)
{
    g_autoptr(GHashTable) twice = metrics_at(trial, 2 * EDGE_32, " B");
    g_autoptr(GHashTable) edge = twice ? metrics_at(trial, EDGE_32 + 1, " B") : NULL;
    g_autoptr(GHashTable) half = edge ? metrics_at(trial, EDGE_31 + 1, " B") : NULL;
    if (!half)
        return;
    GHashTableIter all;
    gpointer name, value;
    for (g_hash_table_iter_init(&all, edge); g_hash_table_iter_next(&all, &name, &value);) {
        const double *x = value, *less = g_hash_table_lookup(half, name), *more = g_hash_table_lookup(twice, name);
        if (less && more && *x > 1.5 * fabs(*less) && *more == *x)
            test_fail_printf("%s is cut at 2^32%s", (const char *)name, culprit);
    }
}

/* A period of 68 years lies as far beyond the run as one of 24 days, but a few of them overflow the nanoseconds.
 * A random phase can take other random numbers, so the counts need not be equal.
 * The time for settling is fixed, because its default can be a number of periods. */
static void years_do_not_overflow(Trial *trial)
{
    draft_set(trial->draft, "scenario.settle=0 s");
    g_autoptr(GHashTable) days = metrics_at(trial, EDGE_31 + 1, " ms");
    for (uint64_t edge = EDGE_31; days && edge <= EDGE_32; edge *= 2) {
        g_autoptr(GHashTable) years = metrics_at(trial, edge + 1, " s");
        static const char *const counts[] = { "messages", "deliveries", "packets" };
        for (size_t i = 0; years && i < G_N_ELEMENTS(counts); i++) {
            const double *x = g_hash_table_lookup(days, counts[i]), *y = g_hash_table_lookup(years, counts[i]);
            if (x && y && fabs(*x - *y) > fmax(*x, *y) / 4)
                test_fail_printf("%s: %g after days, but %g%s", counts[i], *x, *y, culprit);
        }
    }
}

/* True if the scenario accepts the key, and does not say that it has no effect. */
static bool can_act(const Trial *trial, const Param *key)
{
    g_autofree char *value = draw_value(trial->draft, key), *words = g_strconcat(key->name, ": has no effect", NULL);
    draft_set(trial->draft, "%s=%s", trial->key, value);
    g_autoptr(Plan) plan = draft_plan(trial->draft);
    draft_undo(trial->draft, trial->draft->sets->len - 1);
    for (char *const *warning = plan ? plan->warnings : NULL; warning && *warning; warning++)
        if (strstr(*warning, words))
            return false;
    return plan != NULL;
}

static void huge_values(gconstpointer data)
{
    enum { ATTEMPTS = 12 };
    Subject subject = *(const Subject *)data;
    const Param *key = subject.key;
    bool of_model = !subject.section;
    for (uint32_t attempt = 0; attempt < ATTEMPTS; attempt++) {
        g_auto(Draft) draft = draft_new(g_test_get_path(), attempt, 10, attempt ? 0.3 : 0);
        g_autofree char *section = of_model ? draw_model_context(&draft, &subject) : g_strdup(subject.section);
        if (!section)
            continue;
        if (!of_model && !draw_context(&draft, &subject, attempt))
            return; /* the key needs a file */
        g_autofree char *name = g_strconcat(section, ".", key->name, NULL);
        Trial trial = { .draft = &draft, .key = name };
        if (attempt + 1 < ATTEMPTS && !can_act(&trial, key))
            continue;
        const char *unit = is_duration(key) ? " ns" : is_size(key) ? " B" : "";
        edge_is_smooth(&trial, EDGE_31, unit);
        edge_is_smooth(&trial, EDGE_32, unit);
        if (is_size(key))
            size_is_not_cut(&trial);
        if (is_duration(key))
            years_do_not_overflow(&trial);
        g_test_message("%u runs, %u refusals, %u estimates", trial.compared, trial.refused, trial.expensive);
        return;
    }
    test_fail_printf("no scenario has a section with this key");
}

static void is_refused(gconstpointer data)
{
    Param key = *((const Subject *)data)->key;
    key.offset = 0;
    for (uint64_t edge = EDGE_31; edge <= EDGE_32; edge *= 2) {
        g_autofree char *text = g_strdup_printf("%" G_GUINT64_FORMAT "%s", edge + 1, is_size(&key) ? " B" : "");
        g_autoptr(GError) error = NULL;
        uint64_t field;
        g_assert_false(param_read(&key, text, NULL, &field, &error));
        g_autofree char *range = param_range_text(&key);
        g_assert_true(g_str_has_suffix(error->message, range));
    }
}

/* The key has a text, because other commands give it a word. */
static void a_sequence_number_is_refused(void)
{
    const char *text = "[network]\nlatency = 1 ms\n[overlay]\nkind = ring\nnodes = 3\n[failure f]\n"
                       "kind = channel-reset\ntarget = c\nvalue = 4294967297\n";
    g_autoptr(GError) error = NULL;
    g_assert_null(plan_parse(text, strlen(text), "s.ini", NULL, &error));
    g_assert_nonnull(strstr(error->message, "use at most 4294967295"));
}

static void add_key(const char *name, const Subject *subject)
{
    const Param *key = subject->key;
    if (key->type != PARAM_COUNT && key->type != PARAM_WHOLE && !is_size(key) && !is_duration(key))
        return;
    bool small = !is_duration(key) && key->type != PARAM_SIZE_LAW && key->max > 0 && key->max <= (double)EDGE_31;
    g_autofree char *path = g_strconcat("/huge/", name, NULL);
    g_test_add_data_func_full(path, g_memdup2(subject, sizeof *subject), small ? is_refused : huge_values, g_free);
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_set_nonfatal_assertions();
    subjects_visit(add_key);
    g_test_add_func("/huge/failure/channel-reset/value", a_sequence_number_is_refused);
    return g_test_run();
}
