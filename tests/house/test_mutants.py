# SPDX-License-Identifier: GPL-3.0-or-later
"""The script of `make mutants`, on a tree with one function and one test."""
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

from lab import HERE, check, end, equal, write

shutil.copytree(f"{HERE}/../mutants", "tree/tests/mutants")
os.mkdir("tree/sim")
os.mkdir("tmp")
write("tree/tests/times", "")
write("tree/build.sh", "${CC:-cc} -w -Itests -o program sim/main.c\n")
write("tree/sim/main.c", """int main(int argc, char **argv)
{
    long zero = argv - argv;
    if (argc + 1 > 2 && argc < 9)
        return 1;
    return zero;
}
""")
write("tree/tests/test_status.py", "import os\nassert not os.system('$BANYAN') and os.system('$BANYAN word')\n")
write("tree/tests/test_endless.py", f"import signal\nopen({os.path.abspath('started')!r}, 'w')\nsignal.pause()\n")


def start(*words: str) -> subprocess.Popen:
    command = [sys.executable, "-B", "tests/mutants/run.py", "--files", "sim", "--faults", "--seed", "--build", "build",
               "--program", "program", "--make", "sh build.sh", *words]
    return subprocess.Popen(command, cwd="tree", env=dict(os.environ, TMPDIR=os.path.abspath("tmp")),
                            stdout=subprocess.PIPE, encoding="utf-8")


def files() -> dict[Path, int]:
    return {path: path.stat().st_ctime_ns for place in ("tree", "tmp") for path in Path(place).rglob("*")}


before = files()
output, _ = start("--tests", "tests/test_status.py").communicate()
equal(sorted(re.findall(r"^sim/main.c:4: (.*): fault \d (.*)", output, re.M)),
      [("<= instead of < in `argc < 9`", "is not reached"), ("without the clause `argc < 9`", "is not reached")],
      "it lists the faults of the clause that never decides")
check("3 of 5" in output, "nested faults are noticed, and a sum of pointers does not count", output)
equal(files(), before, "it leaves the tree unchanged, and removes its copy")

with start("--only", "2", "--tests", "tests/test_endless.py") as interrupted:
    while not os.path.exists("started") and interrupted.poll() is None:
        time.sleep(0.01)
    interrupted.send_signal(signal.SIGINT)
    interrupted.communicate()
equal((interrupted.returncode, files()), (130, before), "also if it is interrupted")

write("tree/sim/main.c", 'int main(int argc, char **argv)\n{\n    argv[0] = "; or";\n    return 0;\n}\n')
output, _ = start("--tests", "tests/test_status.py").communicate()
check('without `argv[0] = "; or";`' in output, "a semicolon in quotes ends no statement", output)
end()
