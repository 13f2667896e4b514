# SPDX-License-Identifier: GPL-3.0-or-later
"""`verify` compares like with like, and its agents refuse what they cannot do.  All sockets are on the loopback."""
import os
import socket
import subprocess
from pathlib import Path

from lab import BANYAN, HERE, SLOW, banyan, check, end, equal, query, says, write

PLUGIN = """import os, time, banyan
class Mine(banyan.Protocol):
    def publish(self, publication):
        while os.path.exists("hold"):
            time.sleep(0.01)
        self.send(1, publication)
    def receive(self, sender, publication):
        self.deliver(publication)
"""


def scenario(settings="drain = 300 ms", protocol="flood", workload="publications = 2\ninterval = 100 ms"):
    return write("s.ini", f"[scenario]\n{settings}\n[network]\nlatency = 10 ms\n"
                 f"[overlay]\nkind = chain\nnodes = 2\n[protocol]\nkind = {protocol}\n"
                 f"[workload w]\nkind = publish\nstart = 50 ms\n{workload}\n")


VERIFY = "verify", "s.ini", "--replications=1", "-o", "out", "--fresh", "--set=scenario.agents=1"


def values(metric):
    return dict(query("out")("SELECT variant, value FROM outcome WHERE metric = ?", metric))


def like_with_like():
    scenario("drain = 1 s", "tree\nrepair = grandparent\nheartbeat = 50 ms")
    done = banyan(*VERIFY)
    equal(values("all_messages_per_delivery"), {side: count / 2 for side, count in values("messages").items()},
          "both sides count all messages of the run")
    check("cost-window" not in done.stderr, "without a warning", done)

    scenario(workload="publications = 1\nsize = 50 kB")
    banyan(*VERIFY)
    equal(values("latency_max_ms")["simulated"], 10, "neither side has slow start for a large packet")

    scenario("duration = 155 ms")
    done = banyan(*VERIFY, "--set=network.latency=50 ms", "--replications=2")
    check("unfinished" in done.stdout, "a lower bound has no difference", done)
    check(all(">" in line for line in done.stdout.splitlines() if "  unfinished" in line), "and has its mark", done)

    scenario("drain = 300 ms\nrun-on = sockets")
    says(0, "simulated measured", "a scenario for sockets is also simulated", *VERIFY)
    says(0, "to compare with", "a plan without a pair gets a note", *VERIFY, "--set=scenario.run-on=sockets")


def auto_is_not_written():
    scenario("drain = 50 ms\nreplications = auto", workload="publications = 1")
    for options in [], ["--replications=auto"], ["--set=scenario.replications = auto"]:
        banyan("verify", "s.ini", "-o", "out", "--fresh", "--set=scenario.agents=1", *options)
        equal(dict(query("out")("SELECT variant, count(*) FROM run GROUP BY 1")), {"simulated": 5, "measured": 5},
              f"auto leaves the usual five runs {options}")


def failback() -> None:
    """Node 2 moves to the root while node 1 is down, and is back below node 1 before the publication."""
    scenario("drain = 500 ms", "tree\nrepair = grandparent\nmax-degree = 0\nheartbeat = 100 ms\ntimeout = 700 ms",
             "publications = 1\n[failure f]\nkind = crash\nnodes = 1\nat = 100 ms\nrecover-after = 1.5 s")
    for interval, hops in ("off", 1), ("100 ms", 2):
        banyan(*VERIFY, "--set=overlay.nodes=3", "--set=workload.w.start=3 s", f"--set=protocol.failback={interval}")
        equal(values("hops_max"), {"simulated": hops, "measured": hops}, f"failback = {interval} on sockets")


def burst_over_tcp():
    scenario("drain = 2 s", workload="publications = 200\ninterval = 0 s\nsize = 60 kB")
    banyan(*VERIFY, "--set=scenario.transport=tcp")
    equal(values("delivery_ratio")["measured"], 1, "an agent does not block itself with a burst to its own node")


def agent(address, plugin):
    done = subprocess.run(["timeout", "20", BANYAN, "agent", address, "--plugin", plugin], capture_output=True,
                          encoding="utf-8", check=False)
    return done.returncode, done.stderr


def free_address():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()


def agents():
    host, port = free_address()
    scenario(protocol="mine")
    Path("old").mkdir()
    write("old/mine.py", PLUGIN.replace("self.send(1, publication)", "pass"))
    words = ["timeout", "60", BANYAN, *VERIFY, "--plugin", write("mine.py", PLUGIN), "--listen", f"{host}:{port}/abc"]

    write("hold", "")
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, encoding="utf-8") as verify:
        next(line for line in verify.stderr if "waiting for" in line)
        with socket.socket() as early:
            equal(early.connect_ex((host, port)), 0, "verify listens while it still simulates")
        Path("hold").unlink()
        if SLOW:
            check(any("still waiting for agent 1 of 1" in line for line in verify.stderr), "and says that it waits")

        status, said = agent(f"{host}:{port}/abd", "mine.py")
        check(status == 2 and "key was refused" in said, "a wrong key ends the agent", (status, said))
        status, said = agent(f"{host}:{port}/abc", "old/mine.py")
        check(status == 2 and "mine.py differs" in said, "so does another version of the plug-in", (status, said))
        said = verify.stderr.read()
    check(verify.returncode == 1 and "wrong key" in said and "agent ended" in said, "verify reports both", said)

    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        status, said = agent(f"{host}:{port}/abc", write("old/mine.py", PLUGIN))
    equal((status, values("deliveries")), (0, {"simulated": 2, "measured": 2}), "an equal copy elsewhere is accepted")


def separate_compilations():
    flags = subprocess.check_output(["pkg-config", "--cflags", "glib-2.0"], encoding="utf-8").split()
    for level in 0, 1:
        subprocess.run([os.environ.get("CC", "cc"), f"-O{level}", "-fPIC", "-shared", f"-I{HERE}/../../sim", *flags,
                        "-o", f"level{level}.so", f"{HERE}/../analysis/counted.c"], check=True)

    scenario(protocol="counted")
    host, port = free_address()
    words = ["timeout", "60", BANYAN, *VERIFY, "--plugin", "level0.so", "--listen", f"{host}:{port}/abc"]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        status, said = agent(f"{host}:{port}/abc", "level1.so")
    equal((status, values("deliveries")), (0, {"simulated": 2, "measured": 2}), "an agent may compile its own plug-in")
    check("note: level0.so differs" in said, "and says that it differs", said)


like_with_like()
auto_is_not_written()
failback()
burst_over_tcp()
agents()
separate_compilations()
end()
