# SPDX-License-Identifier: GPL-3.0-or-later
"""Closed loops of any speed, without a failure and with one that does not hit them: the law `healthy` of laws.py."""
import math

from results import agree

CALLS = "[rpc r]\nserver = b\nservice-time = {service}\nthreads = {threads}\ntransport = %s\n" \
        "[rpc-client c]\nprocesses = a\nrpc = r\ncalls = {count}\narrivals = {gap}\n"
MODELS = {
    "datagram": CALLS % "datagram",
    "stream": CALLS % "stream",
    "socket": "[socket-server s]\nprocess = b\nanswer = echo\nread-delay = {service}\n"
              "[socket-client c]\nprocesses = a\nserver = s\nconnections = {count}\narrivals = {gap}\n",
}
VARIANTS = "[variant calm]\n[variant bystander]\nfailure.f.kind = crash\nfailure.f.nodes = 2\nfailure.f.at = 5 s\n" \
           "failure.f.recover-after = 20 s\n"


class ClosedLoop:
    def __init__(self, draw, index):
        self.model = list(MODELS)[index % len(MODELS)]
        self.clients = draw.choice([1, 1, 3])
        gap = ["0 s", "100 ms", "1 s", "exponential(200 ms)"][index % 4]
        service = draw.choice(["0 s", "300 ms", "2 s", "exponential(300 ms)", "uniform(10 ms, 1 s)"])

        self.title = f"{self.model}: arrivals of {gap}, service of {service}"
        self.text = f"[scenario]\nreplications = 3\nduration = 60 s\n" \
            f"seed = {draw.randrange(1, 10**6)}\n[network]\nlatency = {draw.choice([10, 250])} ms\n" \
            f"[overlay]\nnodes = 3\n[process a]\nnode = 0\ncount = {self.clients}\n[process b]\nnode = 1\n"
        self.text += MODELS[self.model].format(service=service, threads=draw.choice([1, 4]), gap=gap,
                                               count=draw.choice([20, 10**6])) + VARIANTS

    def judge(self, run):
        results = run()
        if self.model == "socket":
            return {"healthy": list(self.connections_keep_up(results)), "plan": list(plan(results, "socket_planned"))}

        headline = results.draw()
        if len(headline) < 2:
            return {"healthy": ["no ratio and time lead"]}
        return {"healthy": list(self.calls_keep_up(results, headline[0], headline[-1])),
                "plan": list(plan(results, "rpc_planned")), "agree": agree(results)}

    def is_behind(self, done, planned):
        """Each client may be busy at the end."""
        return not planned or not 0 <= planned - done <= self.clients

    def connections_keep_up(self, results):
        for (variant, _), runs in results.runs.items():
            for run in runs:
                done, planned = results.value(run, "socket_completed"), results.value(run, "socket_planned")
                if self.is_behind(done, planned):
                    yield f"{variant}: {done} of {planned} connections complete"

    def calls_keep_up(self, results, ratio, time):
        for (variant, _), runs in results.runs.items():
            for run in runs:
                done, planned = results.numerator(run, ratio), results.denominator(run, ratio)
                if self.is_behind(done, planned):
                    yield f"{variant}: {done} of {planned} calls complete"

                shown, latency = results.value(run, time), results.value(run, "rpc_latency_mean_ms[c]")
                if not math.isclose(shown, latency, rel_tol=1e-6):
                    yield f"{variant}: {time} = {shown:.0f} for calls of {latency:.0f} ms"


def plan(results, metric):
    calm, other = ([results.value(run, metric) for run in results.runs[name, "{}"]] for name in ("calm", "bystander"))
    if calm != other:
        yield f"the crash of a bystander changes {metric} from {calm} to {other}"
