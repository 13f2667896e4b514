# SPDX-License-Identifier: GPL-3.0-or-later
"""`recover-after` ends every failure that lasts from `at` to `until`."""
from by_hand import scenario
from lab import check, end, equal, run, says, write

CALLS = """[scenario]\nreplications = 1\nduration = 30 s\n[network]\nlatency = 10 ms\n[overlay]\nnodes = 2
[process shop]\nnode = 0\n[process office]\nnode = 1\n[rpc orders]\nserver = office
[rpc-client caller]\nprocesses = shop\nrpc = orders\ncalls = 20\nloop = open\ndeadline = 500 ms
[variant host]\nfailure.f.kind = crash\nfailure.f.nodes = 1
[variant process]\nfailure.f.kind = process-crash\nfailure.f.target = office
[failure f]\nat = 3500 ms\n"""
TRAFFIC = ("[scenario] duration = 20 s; [process p] node = 0; [producer out] processes = p; to = {0}; count = 10; "
           "[consumer in] processes = p; from = {1}")
BROKER = "[broker b] node = 1; [amqp-queue b.q] durable = yes" + TRAFFIC.format("b.q", "b.q")
MANAGERS = ("[qmgr A] node = 1; [qmgr B] node = 2; [mq-queue B.q] [mq-queue A.q] remote = q@B; "
            "[mq-queue A.B] usage = xmit; [channel C] from = A; to = B; xmitq = B" + TRAFFIC.format("q@A", "q@B"))
RESULTS = "SELECT metric, value FROM outcome WHERE variant = ? AND metric NOT IN ('wall_s', 'events_per_s')"
KINDS = {
    "host-crash": "target = n1", "link-down": "target = 0-1", "link-loss": "target = 0-1; value = 100 %",
    "link-cut": "links = 0-1", "partition": "nodes = 2", "region": "below = 1", "pause": "nodes = 1",
    "delayer": "nodes = 1; delay = 5 ms", "free-rider": "nodes = 1", "mute": "nodes = 1", "loss": "loss = 100 %",
    "slow": "nodes = 1; factor = 2", "spammer": "nodes = 1; rate = 5 /s", "spike": "factor = 2",
    "broker-stop": "target = b" + BROKER, "broker-kill": "target = b" + BROKER,
    "qmgr-stop": "target = B" + MANAGERS, "channel-stop": "target = C" + MANAGERS,
}

for kind, keys in KINDS.items():
    rows = run(scenario(f"[failure f] at = 2.5 s; kind = {kind}; {keys} [variant a] failure.f.recover-after = 3 s; "
                        "[variant b] failure.f.until = 5.5 s; [variant c] "
                        "[variant d] failure.f.recover-after = 0 s"), "-j", 1)
    after, until, never = (set(rows(RESULTS, name)) for name in "abc")
    check(after == until != never, f"{kind} ends as with until", after ^ until)


def completed(keys):
    rows = run(write("s.ini", CALLS + keys), "-j", 1, "--strict")
    return [value for value, in rows("SELECT value FROM metric WHERE name = 'rpc_ok' ORDER BY run")]


equal(completed("recover-after = 5 s\n"), [15, 15], "a process restarts like its host")
equal(completed("[sweep]\nfailure.f.recover-after = 0, 2, 5 sec\n"), [20, 18, 15] * 2, "one sweep serves both kinds")
equal(completed("recover-after = 5 s\nuntil = 5.5 s\n"), [15, 18], "until wins over an inherited key")
says(0, "because 'until' wins", "with a note", "check", "s.ini")
says(0, "because 'until' wins", "also if it is off", "check", "s.ini", "--set", "failure.f.until=off")
equal(completed("recover-after = uniform(4.9 s, 5.1 s)\n"), [15, 3], "an inherited distribution is ignored")
says(0, "use a fixed duration", "with a note", "check", "s.ini")

CUT = "[failure f] kind = link-cut; links = 0-1; "
says(2, "conflicts with 'until'", "a section cannot have both", "check",
     scenario(CUT + "until = 2 s; recover-after = 1 s"))
for place in "", "[sweep] failure.f.":
    says(2, "a distribution is not supported", "nor a distribution", "check",
         scenario(CUT + place + "recover-after = exponential(1 s)"))
says(2, "did you mean 'downtime'", "churn names its own key", "check",
     scenario("[failure f] kind = churn; session = 5 s; recover-after = 1 s"))
end()
