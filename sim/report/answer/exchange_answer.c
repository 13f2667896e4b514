/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <math.h>
#include <string.h>

#include "ipc/host/drops.h"
#include "registry.h"
#include "report/answer/answer_private.h"

static double mean_of(const Samples *samples, const char *metric) { return samples_value(samples, 0, 0, metric); }

/* The mean of a metric in one section of the scenario; if `object` is NULL, in all sections together. */
static double mean_in(const Samples *samples, const char *metric, const char *object)
{
    g_autofree char *name = object ? g_strdup_printf("%s[%s]", metric, object) : g_strdup(metric);
    return mean_of(samples, name);
}

/* ---- dropped and missed messages ---- */

static void add(Losses *losses, double count, const char *reason)
{
    losses->total += count;
    if (count > losses->most) {
        losses->most = count;
        losses->reason = reason;
    }
}

/* Adds the messages that a communication model dropped in the section `object`.  If `object` is NULL, adds the
 * dropped messages of all sections. */
static void add_dropped(const Samples *samples, const char *books, const char *object, Losses *losses)
{
    for (int reason = 0; reason < IPC_DROP_REASONS; reason++) {
        g_autofree char *metric = g_strdelimit(g_strdup_printf("%s_dropped_%s", books, ipc_drop_names[reason]), "-",
                                               '_');
        add(losses, mean_in(samples, metric, object), ipc_drop_words[reason]);
    }
}

/* Adds the messages that a consumer missed.  They are counted at the ZeroMQ socket from which the consumer reads. */
static void add_missed(const Samples *samples, const char *consumer, Losses *losses)
{
    static const char *const metrics_of[] = { "zmq_missed_early", "zmq_missed_filtered", "zmq_missed_full" };
    g_autofree char *group = g_strconcat("consumer ", consumer, NULL);
    g_autofree char *from = g_key_file_get_value(samples->scenario, group, "from", NULL);
    for (size_t i = 0; from && i < G_N_ELEMENTS(metrics_of); i++)
        add(losses, mean_in(samples, metrics_of[i], from), measure_find(metrics_of[i])->label);
}

Losses exchange_losses(const Samples *samples, const Model *model, const char *kind, const char *name)
{
    Losses losses = { .reason = "" };
    if (strcmp(kind, "consumer") == 0) add_missed(samples, name, &losses);
    else if (model->books && strcmp(kind, "zmq") != 0) add_dropped(samples, model->books, name, &losses);
    return losses;
}

/* Says how many messages all communication models dropped, and the most frequent reason: "; 1,002 were dropped (mostly:
 * queue full)".  Returns "" if none were dropped. */
static char *dropped_text(const Samples *samples)
{
    Losses sum = { 0 };
    for (guint i = 0; models[i]; i++)
        if (models[i]->books) add_dropped(samples, models[i]->books, NULL, &sum);
    if (!sum.total) return g_strdup("");
    g_autofree char *count = measure_count(sum.total);
    return g_strdup_printf("; %s %s dropped (%s%s)", count, sum.total == 1 ? "was" : "were",
                           sum.most < sum.total ? "mostly: " : "", sum.reason);
}

/* ---- sentences ---- */

/* Describes remote procedure calls: "98 of 100 calls succeeded, after 21 ms on average; the server crashed during 1
 * execution." */
static char *calls_text(const Samples *samples)
{
    double made = mean_of(samples, "rpc_calls"), ok = mean_of(samples, "rpc_ok"),
           lost = mean_of(samples, "rpc_executions_lost");
    g_autofree char *all = measure_count(made), *good = measure_count(ok), *crashed = measure_count(lost);
    g_autofree char *time = measure_duration(mean_of(samples, "rpc_latency_mean_ms") / 1e3);
    GString *out = g_string_new("");
    if (made == 1) g_string_append_printf(out, "The call %s", ok ? "succeeded" : "failed");
    else if (ok == made) g_string_append_printf(out, "All %s calls succeeded", all);
    else g_string_append_printf(out, "%s of %s calls succeeded", good, all);
    if (ok) g_string_append_printf(out, "%safter %s%s", made == 1 ? " " : ", ", time, made == 1 ? "" : " on average");
    if (lost) g_string_append_printf(out, "; the server crashed during %s execution%s", crashed, lost == 1 ? "" : "s");
    g_string_append_c(out, '.');
    return g_string_free(out, FALSE);
}

/* What the [consumer] sections received. */
typedef struct {
    guint count, complete;      /* number of all sections, and of those that received every message */
    double fewest, most;        /* smallest and largest number of messages that one section received */
    const char *fewest_metric;  /* name of the metric with the value `fewest`, such as "consumer_taken[reader]" */
    double received;            /* total without consumers that forward messages, so that no message counts twice */
    bool all_subscribe;         /* true if all consumers are ZeroMQ subscribers */
} Consumers;

static Consumers count_consumers(const Samples *samples)
{
    Consumers all = { .fewest = INFINITY, .fewest_metric = "", .all_subscribe = true };
    for (guint m = 0; m < samples->metrics->len; m++) {
        const char *metric = samples_metric(samples, m);
        if (!g_str_has_prefix(metric, "consumer_taken[")) continue;
        g_autofree char *name = measure_object(metric), *section = g_strconcat("consumer ", name, NULL);
        g_autofree char *from = g_key_file_get_value(samples->scenario, section, "from", NULL);
        g_autofree char *only_subscribers = g_strdup_printf("zmq_missed_early[%s]", from ? from : "");
        double taken = samples_mean(samples, 0, 0, m).value;
        if (samples_find(samples->metrics, only_subscribers) < 0) all.all_subscribe = false;
        if (!g_key_file_has_key(samples->scenario, section, "forward", NULL)) all.received += taken;
        if (taken < all.fewest) all.fewest_metric = metric;
        all.fewest = fmin(all.fewest, taken);
        all.most = fmax(all.most, taken);
        all.complete += taken >= mean_of(samples, "producer_sent");
        all.count++;
    }
    return all;
}

/* Says how many subscribers received all messages, and which one received the fewest.  If one [consumer] section has
 * several subscribers, the text gives only the total, because the results have no count per subscriber. */
static char *subscribers_text(const Samples *samples, const Consumers *consumers)
{
    double published = mean_of(samples, "producer_sent");
    g_autofree char *all = measure_count(published), *copies = measure_count(mean_of(samples, "consumer_taken"));
    g_autofree char *name = measure_object(consumers->fewest_metric), *fewest = measure_count(consumers->fewest);
    if (consumers->most > published)
        return g_strdup_printf("%s messages were published; the subscribers received %s copies.", all, copies);
    if (consumers->complete == consumers->count)
        return g_strdup_printf("%s messages were published; all %u subscribers received all of them.", all,
                               consumers->count);
    return g_strdup_printf("%s messages were published. %u of %u subscribers received all of them; "
                           "%s received the fewest: %s.", all, consumers->complete, consumers->count, name, fewest);
}

/* Counts the messages that are still in a queue at the end of the run, in all communication models. */
static double queued(const Samples *samples)
{
    double sum = 0;
    for (guint i = 0; models[i]; i++) {
        g_autofree char *metric = models[i]->books ? g_strconcat(models[i]->books, "_queued", NULL) : NULL;
        if (metric) sum += mean_of(samples, metric);
    }
    return sum;
}

/* Describes messages: "3,000 messages were sent and 3,008 received, 8 of them more than once; 4 were dropped (peer
 * disconnected)." */
static char *messages_text(const Samples *samples, double taken)
{
    double refused = mean_of(samples, "producer_failed"), twice = mean_of(samples, "consumer_duplicates");
    double left = queued(samples);
    g_autofree char *sent = measure_count(mean_of(samples, "producer_sent")),
                    *arrived = taken ? measure_count(taken) : g_strdup("none");
    g_autofree char *no = measure_count(refused), *copies = measure_count(twice), *rest = measure_count(left),
                    *dropped = dropped_text(samples);
    GString *out = g_string_new(sent);
    g_string_append(out, " messages were sent");
    if (refused) g_string_append_printf(out, ", %s refused", no);
    g_string_append_printf(out, " and %s received", arrived);
    if (twice) g_string_append_printf(out, ", %s of them more than once", copies);
    g_string_append(out, dropped);
    if (left) g_string_append_printf(out, "; %s %s still queued at the end", rest, left == 1 ? "was" : "were");
    g_string_append_c(out, '.');
    return g_string_free(out, FALSE);
}

/* Describes connections: "3 connections were attempted: 1 established, 1 refused, 1 without an answer." */
static char *connections_text(const Samples *samples)
{
    static const struct { const char *metric, *words; } ends[] = {
        { "socket_connected", "established" },
        { "socket_refused", "refused" },
        { "socket_unreachable", "without an answer" },
        { "socket_resets", "reset" },
        { "socket_timeouts", "timed out" },
    };
    double attempts = mean_of(samples, "socket_attempts");
    g_autofree char *all = measure_count(attempts);
    GString *out = g_string_new("");
    g_string_append_printf(out, "%s connection%s attempted", all, attempts == 1 ? " was" : "s were");
    const char *separator = ": ";
    for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) {
        double count = mean_of(samples, ends[i].metric);
        g_autofree char *text = measure_count(count);
        if (!count) continue;
        g_string_append_printf(out, "%s%s %s", separator, text, ends[i].words);
        separator = ", ";
    }
    g_string_append_c(out, '.');
    return g_string_free(out, FALSE);
}

char *exchange_answer(const Samples *samples)
{
    Consumers consumers = count_consumers(samples);
    if (mean_of(samples, "rpc_calls")) return calls_text(samples);
    if (consumers.all_subscribe && mean_of(samples, "consumer_taken")) return subscribers_text(samples, &consumers);
    if (mean_of(samples, "producer_sent")) return messages_text(samples, consumers.received);
    if (mean_of(samples, "socket_attempts")) return connections_text(samples);
    return g_strdup("No messages were sent.");
}
