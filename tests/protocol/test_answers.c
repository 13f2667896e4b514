/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The queue of answers, at a node whose clock and send backlog the test sets. */

/* The library has these functions too. */
#define answers_add staged_answers_add
#define answers_resume staged_answers_resume
#define answers_free staged_answers_free
#include "protocol/parts/answers.h"

static SimTime clock_now, clock_backlog;
static int held;
static GString *log_of_sent;

#undef node_after
#undef node_now
#define node_now(self) clock_now
#define node_send_backlog(self, to) clock_backlog
#define answer_delay(self, to, timeout) (clock_backlog - (timeout) / BACKLOGS_PER_TIMEOUT)
#define node_hold(self, publication) held++
#define node_release(self, publication) held--
#define node_after(self, delay, tag) ((void)(delay), 1)
#define node_cancel(self, timer) true
#include "protocol/parts/answers.c" /* NOLINT(bugprone-suspicious-include) */

static void note_sent(Node *self, NodeId to, const Message *item)
{
    g_string_append_printf(log_of_sent, "%u:%u ", to, item->publication);
}

static void request(AnswerQueue **queue, bool expires, NodeId from, uint32_t publication)
{
    AnswerRules rules = { .send = note_sent, .timeout = 4 * SIM_S, .expires = expires };
    answers_add(NULL, queue, &rules, from, &(Message){ .publication = publication });
}

static void begin_blocked(void)
{
    log_of_sent = g_string_new("");
    clock_now = 0;
    clock_backlog = 2 * SIM_S;
}

static void finish(AnswerQueue *queue, const char *sent)
{
    g_assert_cmpstr(log_of_sent->str, ==, sent);
    answers_free(NULL, queue);
    g_assert_cmpint(held, ==, 0);
    g_string_free(log_of_sent, TRUE);
}

/* An answer expires after a quarter of the timeout, 1 s. */
static void a_repeated_request_renews_only_its_own_answer(void)
{
    AnswerQueue *queue = NULL;
    begin_blocked();
    for (uint32_t publication = 10; publication < 15; publication++)
        request(&queue, true, 1, publication);

    clock_now = 900 * SIM_MS;
    request(&queue, true, 1, 14);
    request(&queue, true, 1, 11);

    clock_now = 1500 * SIM_MS;
    clock_backlog = 0;
    answers_resume(NULL, queue);
    finish(queue, "1:11 1:14 ");
}

/* With a backlog of 0.5 s, requests cross a sent answer for twice that time. */
static void a_request_counts_again_when_its_answer_has_arrived(void)
{
    AnswerQueue *queue = NULL;
    begin_blocked();
    clock_backlog = 500 * SIM_MS;
    request(&queue, false, 1, 10);

    clock_now = SIM_S;
    request(&queue, false, 1, 10);
    request(&queue, false, 2, 10);

    clock_now++;
    request(&queue, false, 1, 10);

    clock_backlog = 2 * SIM_S;
    request(&queue, false, 1, 11);
    finish(queue, "1:10 2:10 1:10 ");
}

int main(int argc, char **argv)
{
    g_test_init(&argc, &argv, NULL);
    g_test_add_func("/answers/renewal", a_repeated_request_renews_only_its_own_answer);
    g_test_add_func("/answers/crossing", a_request_counts_again_when_its_answer_has_arrived);
    return g_test_run();
}
