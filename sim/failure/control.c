/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Failures and commands for processes, brokers, queue managers and channels of the communication models.
 * They share their keys and code, so they are in one file. */
#include "core/condition.h"
#include "failure/clauses.h"
#include "failure/failure.h"
#include "failure/span.h"

typedef struct {
    char *target, *value;
    SimTime at, until;
    Distribution recover_after;
} Config;

#define TARGET { "target", PARAM_TEXT, FIELD(target), NULL, 0, 0, \
    "name of the affected section; if the section creates several processes, an index selects one: client[2]", NULL }

static const Param span_params[] = {
    TARGET,
    FAILURE_SPAN(Config),
    SPAN_RECOVERY(Config),
    PARAM_END
};

SPAN_FACTS(span_params, "until")

#define COMMAND_TIME { "at", PARAM_DURATION, FIELD(at), "0 s", 0, 0, "time of the command", NULL }

static const Param command_params[] = {
    TARGET,
    COMMAND_TIME,
    { "value", PARAM_TEXT, FIELD(value), "", 0, 0, "argument of the command", NULL },
    PARAM_END
};

KEY_CONDITIONS(command_params, { "value", "kind = channel-resolve|channel-reset" })

static const Param value_params[] = {
    TARGET,
    COMMAND_TIME,
    { "value", PARAM_TEXT, FIELD(value), "", 0, 0,
      "for channel-resolve: commit or backout; for channel-reset: the new sequence number", NULL },
    PARAM_END
};

static void check_span(void *data, const Keys *keys)
{
    Config *config = data;
    span_resolve(keys, config->at, &config->recover_after, &config->until);
}

static void check_value(void *data, const Keys *keys)
{
    const Config *config = data;
    if (config->value && g_ascii_isdigit(*config->value) && g_ascii_strtoull(config->value, NULL, 10) > UINT32_MAX)
        keys_fault(keys, "value", "'%s' is out of range; use at most %u", config->value, UINT32_MAX);
}

/* Both commands of a temporary failure carry its end in ns, so that it ends no other failure of the same target. */
static void plan_kind(const Config *config, FailureScope *scope, const char *kind, const Param *keys, const char *repair)
{
    if (!repair || config->until < 0) {
        failure_control(scope, kind, config->target, keys == value_params ? config->value : NULL, config->at);
        return;
    }

    g_autofree char *until = g_strdup_printf("%" G_GINT64_FORMAT, config->until);
    failure_control(scope, kind, config->target, until, config->at);
    failure_control(scope, repair, config->target, until, config->until);
}

#define CLAUSE_OF_span_params CLAUSE_TIME "[ and is back at {until?}| and is away for {recover-after?}]"
#define CLAUSE_OF_command_params CLAUSE_TIME
#define CLAUSE_OF_value_params CLAUSE_TIME "[: {value}]"

/* Defines one failure.  `repair` is the command that ends the failure (NULL: none), and `section` is the kind of
 * section that the key `target` names.  The set-up says that the `noun` does the `deed`. */
#define CONTROL(name_, kind, keys, repair, section, text, noun, deed) \
    static void plan_##name_(const void *data, FailureScope *scope) { plan_kind(data, scope, kind, keys, repair); } \
    const Failure failure_##name_ = { \
        .variant = { \
            .name = kind, .summary = text, .source = "defined for the communication models; no paper", \
            .params = keys, .config_size = sizeof(Config), \
            .check = (repair) ? check_span : check_value, \
        }, \
        .target = section, .plan = plan_##name_, \
    }; \
    FAILURE_PHRASE(failure_##name_, "", "the " noun "[ \"{target}\"][ " deed "]" CLAUSE_OF_##keys)

CONTROL(process_crash, "process-crash", span_params, "process-restart", "process",
        "a process crashes; its host stays up and closes its connections",
        "process", "crashes")
CONTROL(process_restart, "process-restart", command_params, NULL, "process", "a process restarts with empty state",
        "process", "restarts")
CONTROL(broker_stop, "broker-stop", span_params, "broker-start", "broker", "a broker shuts down cleanly",
        "broker", "shuts down cleanly")
CONTROL(broker_kill, "broker-kill", span_params, "broker-start", "broker",
        "a broker crashes; data not yet on disk is lost",
        "broker", "crashes")
CONTROL(broker_start, "broker-start", command_params, NULL, "broker", "a broker starts with its stored data",
        "broker", "starts")
CONTROL(qmgr_stop, "qmgr-stop", span_params, "qmgr-start", "qmgr", "a queue manager stops",
        "queue manager", "stops")
CONTROL(qmgr_start, "qmgr-start", command_params, NULL, "qmgr", "a queue manager starts with its stored data",
        "queue manager", "starts")
CONTROL(channel_stop, "channel-stop", span_params, "channel-start", "channel", "a message channel stops",
        "channel", "stops")
CONTROL(channel_start, "channel-start", command_params, NULL, "channel", "a message channel starts",
        "channel", "starts")
CONTROL(channel_resolve, "channel-resolve", value_params, NULL, "channel",
        "an operator commits or backs out the unconfirmed messages of a channel",
        "channel", "has its unconfirmed messages resolved")
CONTROL(channel_reset, "channel-reset", value_params, NULL, "channel", "an operator resets a channel's sequence number",
        "channel", "gets a new sequence number")
