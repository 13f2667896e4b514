# SPDX-License-Identifier: GPL-3.0-or-later
"""A wide figure of a report has a copy for phones, unless its drawing is very large."""
import re
from pathlib import Path

from lab import check, end, run, text, write

MOST_BYTES = 1_000_000

variants = "".join(f"[variant v{i}]\nnetwork.loss = {i} %\n" for i in range(40))
run(write("s.ini", "[scenario]\nreplications = 1\n[network]\nlatency = uniform(10 ms, 100 ms)\n"
          "[overlay]\nkind = random-regular\ndegree = 8\nnodes = 300\n[protocol]\nkind = flood\n"
          f"[workload w]\nkind = publish\n{variants}"))
text("report", "out")

page = Path("out/report.html").read_text(encoding="utf-8")
drawings = [(use, len(svg)) for use, svg in re.findall(r'<div class="(wide|only)">(<svg.*?</svg>)', page, re.S)]
check({use for use, size in drawings if size > MOST_BYTES} == {"only"}, "the large drawing stands once", drawings)
check(any(use == "wide" for use, _ in drawings), "a smaller one has its copy", drawings)
end()
