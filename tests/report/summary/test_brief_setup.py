# SPDX-License-Identifier: GPL-3.0-or-later
"""The terminal has a brief set-up, which says each thing once, and names the defaults that decide a result."""
import re
import shutil
from pathlib import Path

from by_hand import scenario
from document_reader import html_text
from lab import check, end, equal, text
from screen_reader import fields, variants, words

CALLS = ("[scenario] duration = 12 s; [process a] node = 0; [process b] node = 1; [rpc r] server = b; "
         "[rpc-client c] processes = a; rpc = r; loop = open; ")
QUEUE = "[scenario] duration = 12 s; [process a] node = 0; [queue q] node = 1; [producer p] processes = a; to = q; "
TREE = "[protocol] kind = tree; repair = root; recover = yes; "
GOSSIP = "[protocol] kind = gossip; "
TURBINE = "[overlay] kind = complete; [workload w] packets = 4; needed = 2; [protocol] kind = turbine; "


def screen(keys, *options):
    return text("run", scenario(keys), "-o", "out", "--fresh", "-j", 1, *options)


def setup(keys, *options):
    return " ".join(fields(screen(keys, *options)).values())


def only_the_terminal_is_brief():
    keys = "[network] header = 40 B; [variant a]; [variant b] network.jitter = 1 ms"
    for shown in screen(keys), text("compare", "out"):
        check("header = 40 B" in words(shown), "a key without a phrase appears as it is written", shown)
    for command in ("run", "s.ini", "-o", "out"), ("compare", "out"):
        for option in "--all", "--format=md", "--format=tex":
            shown = words(text(*command, option))
            check("added to each message" in shown and "header" not in shown, f"{command[0]} {option} has all words")


def idle_limits_are_left_out():
    for keys, limit, is_shown in ((CALLS + "calls = 1e9", "1,000,000,000 calls", False),
                                  (CALLS + "calls = 5", "5 calls", True),
                                  (CALLS + "calls = 5; start = 1 h", "5 calls", True),
                                  (QUEUE + "count = 1e9", "1,000,000,000 messages", False),
                                  (QUEUE + "count = 5", "5 messages", True),
                                  (TREE, "last 64 publications", False),
                                  (TREE + "buffer = 64", "last 64 publications", True)):
        equal((limit in setup(keys), limit in setup(keys, "--all")), (is_shown, True), f"the limit of {limit}")


def the_report_keeps_what_the_terminal_omits():
    broker = ("[scenario] duration = 12 s; [process a] node = 0; [broker b] node = 1; heartbeat = 7 s; "
              "[amqp-queue b.q]; [producer p] processes = a; to = b; keys = q")
    for keys, omitted in ((CALLS + "calls = 1e9", "1,000,000,000 calls"),
                          (QUEUE + "count = 1e9", "1,000,000,000 messages"),
                          (TREE, "last 64 publications"),
                          (broker, "21 s of silence"),
                          ("[protocol] kind = gossipsub; [nodes s] members = 1; protocol.idontwant = yes",
                           "version 1.2")):
        check(omitted not in setup(keys), f"the terminal omits {omitted}")
        text("report", "out")
        page = html_text(Path("out/report.html").read_text(encoding="utf-8"))
        check(omitted in words(page), f"the report has {omitted}")


def a_next_command_takes_one_line():
    """The longest command has no room for the longest purpose."""
    name = Path("a" * 30, "s.ini")
    name.parent.mkdir()
    Path(scenario("[variant a]; [variant b] network.loss = 100 %")).rename(name)
    lines = text("run", name, "-j", 1).partition("Next:\n")[2].splitlines()
    check(lines and all(re.fullmatch(r"  banyan .*\S   +\w.*", line) and len(line) <= 80 for line in lines),
          "each purpose stands beside its command", "\n".join(lines))


def rules_are_named():
    churn = "[failure f] kind = churn; downtime = 15 s; [sweep] failure.f.session = exponential(60 s), pareto(20 s, 2)"
    for keys, phrase in ((GOSSIP, "may draw the sender or a dead node"),
                         (GOSSIP + "mode = pull", "may draw a dead node"),
                         (GOSSIP + "infect = forever; rounds = 2", "rounds are not synchronized"),
                         (GOSSIP + "mode = pull; clock = synchronous", "rounds are synchronized"),
                         ("[protocol] kind = rumour", "rounds are not synchronized"),
                         (GOSSIP + "other-sites = 10 %; [network] sites = 3", "where a node has the choice, 10 %"),
                         ("[protocol] kind = gossipsub", "forwards a new publication to 5 to 12 neighbors"),
                         (TURBINE, "also forwards data packets that it decoded"),
                         (TURBINE + "resend = no", "only packets that it received"),
                         (churn, "each is up for a varying time, then down for exactly 15 s"),
                         (CALLS + "[rpc r] service-time = lognormal(10 ms, 1)", "16.5 ms on average"),  # 10 * sqrt(e)
                         (CALLS + "[rpc r] service-time = exponential(12.34 ms)", "12.34 ms on average")):
        shown = setup(keys)
        check(phrase in shown, phrase, shown)
    check("rounds" not in setup(GOSSIP), "gossip without rounds has no clock")
    check("including the sender" in words(text("explain", "gossip")), "explain has the rule of the draw")


def a_plain_variant_has_its_own_values():
    group = "group.g.members = 2; workload.w.group = g"
    for common, other, line in (("", group, "publications to all nodes"),
                                ("", "protocol.hop-limit = 1", "hop-limit = unlimited"),
                                ("", "network.latency = 5 ms", "latency 10 ms"),
                                ("", "workload.x.kind = publish", 'without the workload "x"'),
                                ("", "link.0-1.latency = 5 ms", "no special settings for the link 0-1"),
                                ("", "nodes.s.members = 1", 'no node set "s"'),
                                ("[network] upload = 1 Mbit/s; [nodes s] members = 1; ",
                                 "nodes.s.network.upload = 3 Mbit/s", 'no special "network.upload" for the nodes "s"'),
                                (TREE, "protocol.buffer = 2", "it keeps the last 64 publications"),
                                ("[protocol] kind = gossipsub; preset = ethereum; ", "protocol.heartbeat = 2 s",
                                 '"heartbeat" is not set')):
        equal(variants(screen(f"{common}[variant a]; [variant b] {other}"))["a"], line, f"beside {other}")

    for options in (), ("--all",):
        shown = setup(f"[variant a]; [variant b] {group}", *options)
        check(shown.count("2 members") == 1 and "group g" not in shown, "a variant's group is described once", shown)


def no_column_is_repeated():
    crash = "[failure f] kind = crash; nodes = 1; at = 5.5 s; "
    for keys, heading in (("[scenario] answer = hops_mean, delivery_ratio", "delivery ratio"),
                          (crash + "[scenario] answer = all_messages_per_delivery", "per delivery")):
        equal(screen(keys).count(heading), 1, f"one column has the {heading}")


def a_caption_names_the_failures():
    shared = "".join(f"[failure f{node}] kind = crash; nodes = {node}; " for node in (2, 3, 4))
    screen(shared + "[overlay] nodes = 6; [variant a]; [variant b] failure.g.kind = crash; failure.g.nodes = 5")
    text("plot", "out")

    table = words(Path("out/plots/summary.table.md").read_text(encoding="utf-8"))
    equal(re.findall(r"[Nn]ode (\d) crashes[^;(]*(\(in b\))?", table),
          [("2", ""), ("3", ""), ("4", ""), ("5", "(in b)")],
          "a caption has the failures of all variants, and says which has a further one")


only_the_terminal_is_brief()
idle_limits_are_left_out()
the_report_keeps_what_the_terminal_omits()
a_next_command_takes_one_line()
rules_are_named()
a_plain_variant_has_its_own_values()
no_column_is_repeated()
if shutil.which("gnuplot"):
    a_caption_names_the_failures()
end()
