# SPDX-License-Identifier: GPL-3.0-or-later
"""Merged tasks tell what one machine would tell, and the manual's job array works."""
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from document_reader import without_next_commands
from lab import BANYAN, banyan, check, end, equal, text, write
from stored import BASE, connect, each_in_its_directory, exports, rows_by_run, run

MANUAL = Path(__file__).resolve().parents[3] / "sim/docs/large-runs.md"
CALM = BASE.replace("30 %", "0 %")
SHAKY = """import banyan
class Shaky(banyan.Protocol):
    def publish(self, publication):
        if self.random.random() < 0.3:
            raise ValueError("a rare state")
    def receive(self, sender, message):
        pass
"""


def tasks(scenario, firsts, *words):
    for first in firsts:
        run(scenario, f"t{first}", "--set", f"scenario.first-replication={first}", *words)
    return [f"t{first}" for first in firsts]


def report(directory):
    return Path(text("report", directory, "--format", "md").strip()).read_text()


def failed_runs():
    scenario = CALM.replace("= flood", "= shaky")
    scenario += "[expect e]\nmetric = delivery_ratio\nof = tree\nop = eq\nvalue = 1\n"
    plugin = "--plugin", write("shaky.py", SHAKY)
    whole = run(scenario, "whole", "--replications", 6, "--strict", *plugin)
    count = re.search(r"\d+ of 12 runs failed", whole.stderr)[0]

    parts = tasks(scenario, [0, 3], *plugin)
    merged = banyan("merge", *parts, "-o", "all")
    check(merged.returncode == 0 and count in merged.stderr and "a rare state" in merged.stderr,
          "merge lists failed runs", merged)
    check(" 1 of 1" in merged.stdout, "and judges expectations without the plug-in", merged)
    check(count in report("all"), "the report counts them too")
    strict = banyan("merge", *parts, "-o", "strict", "--strict")
    check(strict.returncode == whole.returncode != 0 and count in strict.stderr, "--strict: the status of run", strict)

    with connect("whole") as db:
        (failed,), = db.execute("SELECT count(*) FROM run WHERE status != 'done' AND replication < 2")
    run(scenario, "results/s", "--replications", 6, *plugin)
    fewer = banyan("report", "s.ini", "--replications", 2, *plugin)
    counts = re.findall(r"\d+ of \d+ runs failed", fewer.stderr)
    equal(set(counts), {f"{failed} of 4 runs failed"}, "a report on fewer replications counts only their runs")


def expectations():
    """A mesh sends more messages than a tree."""
    for op, status in ("gt", 0), ("lt", 3):
        scenario = CALM + f"[expect e]\nmetric = messages\nof = mesh\nagainst = tree\nop = {op}\n"
        whole = run(scenario, "whole", "--replications", 6, "--strict")
        parts = tasks(scenario, [3, 0])
        merged = banyan("merge", *parts, "-o", op)
        strict = banyan("merge", *parts, "-o", f"strict-{op}", "--strict")
        equal((whole.returncode, merged.returncode, strict.returncode), (status, 0, status), f"{op}: the statuses")
        check(without_next_commands(merged.stdout) == without_next_commands(whole.stdout) and
              exports(op) == exports("whole"),
              f"{op}: merge prints and exports what run does", merged)


def replications():
    tasks(CALM + "[plot p]\nx = cdf(latency)\n", [0, 3, 6])
    for name, parts in ("unordered", ["t6", "t0", "t3"]), ("late", ["t6", "t3"]):
        merged = banyan("merge", *parts, "-o", name)
        text(*shlex.split(re.search("banyan (run .*)", report(name))[1]), "-o", f"{name}-again")
        check(exports(name) == exports(f"{name}-again"), f"{name}: the command of the report gives its numbers")
    check("begin with replication 3, not 0" in merged.stderr, "a note says that the first task may be missing", merged)

    merged = banyan("merge", "t0", "t6", "-o", "gap")
    check(merged.returncode == 0 and re.search("6 of 18 runs are missing.*: 3 to 5", merged.stderr), "a gap", merged)
    strict = banyan("merge", "t0", "t6", "-o", "strict", "--strict")
    check(strict.returncode == 2 and "3 to 5" in strict.stderr, "a gap fails --strict", strict)
    check("This command gives other numbers" in report("gap"), "the report says that it cannot be repeated")

    done = banyan("run", "s.ini", "-o", "unordered")
    check("all 9 merged replications are used" in done.stderr, "run keeps the merged runs", done)
    done = banyan("run", "s.ini", "-o", "unordered", "--replications", "3")
    check("12 stored runs are left out" in done.stderr, "run says that it uses only some merged runs", done)


def log_of_a_killed_run() -> None:
    parts = tasks(CALM, [0, 3])
    run(BASE, "killed")
    os.mkdir("out")
    with connect("killed") as db:
        db.executescript("PRAGMA journal_mode = WAL; DELETE FROM run; VACUUM")
        for ending in "wal", "shm":
            shutil.copy(f"killed/results.db-{ending}", "out")
    write("out/results.db-journal", "left over")

    merged = banyan("merge", *parts, "-o", "out")
    run(CALM, "whole", "--replications", 6)
    check(merged.returncode == 0 and rows_by_run("out").keys() == rows_by_run("whole").keys() and
          exports("out") == exports("whole"), "merge ignores the logs of another database", merged)


def precision() -> None:
    scenario = BASE.replace("[scenario]", "[scenario]\nprecision = 0.01 %\nreplications-max = 5")
    merged = banyan("merge", *tasks(scenario, [0, 3]), "-o", "all")
    advice = re.search(r"--set (scenario.precision=off)", merged.stderr)
    check(merged.returncode == 2 and advice, "merge names precision as the cause of repeated runs", merged)

    merged = banyan("merge", *tasks(scenario, [0, 3], "--fresh", "--set", "scenario.precision=off"), "-o", "all",
                    "--strict")
    check(merged.returncode == 0, "and its advice helps", merged)


def job_array():
    script = re.search(r"```sh[^\n]*\n(#!/bin/bash\n#SBATCH --array=0-(\d+).*?)```", MANUAL.read_text(), re.S)
    write("array.sh", script[1])
    write("scenario.ini", CALM.replace("[scenario]", "[scenario]\nprecision = 0.01 %\nreplications-max = 30\n"
                                       "precision-metric = latency_mean_ms"))
    os.mkdir("bin")
    os.symlink(BANYAN, "bin/banyan")

    def job(task, *words):
        variables = {"PATH": f"{os.getcwd()}/bin:{os.environ['PATH']}", "SLURM_ARRAY_TASK_ID": str(task),
                     "SLURM_CPUS_PER_TASK": "2"}
        return subprocess.run(["bash", "array.sh", *words], env={**os.environ, **variables}, capture_output=True,
                              check=False).returncode

    last = int(script[2])
    statuses = [job(task) for task in range(last)]
    equal(job(0, "merge"), 2, "the merge job fails while the last task is missing")
    equal({*statuses, job(last), job(0, "merge")}, {0}, "the tasks and the merge job succeed")

    text("run", "scenario.ini", "--replications", 100, "--set", "scenario.precision=off", "-o", "whole")
    check(os.path.exists("results/scenario/runs.csv") and exports("results/scenario") == exports("whole"),
          "the job array gives the results of one machine")


def submission() -> None:
    """A shell function stands in for sbatch, and prints its arguments on standard error."""
    script = re.findall(r"```sh[^\n]*\n([^`]*sbatch --parsable[^`]*)```", MANUAL.read_text())[0]
    for answer, wanted in ("17", ""), ("17;north", "--clusters=north "):
        mock = f"sbatch() {{ echo \"$*\" >&2; echo '{answer}'; }}\n"
        done = subprocess.run(["bash", "-c", mock + script], capture_output=True, text=True, check=False)
        equal(done.stderr.splitlines()[-1], f"{wanted}--array=0 --dependency=afterany:17 array.sh merge",
              f"the merge job follows job {answer}")


each_in_its_directory([expectations, replications, log_of_a_killed_run, precision, job_array, submission],
                      with_python=[failed_runs])
end()
