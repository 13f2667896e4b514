#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A thesis can input the tables of `compare` and `tune`, and refer to them."""
import shutil
import subprocess

from lab import check, end, equal, text, write

write("my_study.ini", """[scenario]
title = 100 % of A & B_2
replications = 3
[network]
latency = 20 ms
[overlay]
kind = ring
nodes = 10
[workload news]
kind = publish
[variant all_of_them]
label = Flood_1 & 100 %
protocol.kind = flood
[variant near_by]
protocol.kind = flood
protocol.hop-limit = 2
[metric per_copy]
of = bytes
per = deliveries
[expect most_of_all]
metric = delivery_ratio
op = ge
value = 90 %
""")

TABLES = {
    "overview": (("compare",), "compare"),
    "named": (("compare", "--metric", "messages,per_copy"), "compare-per-copy"),
    "tune": (("tune", "--minimize", "per_copy"), "tune"),
}
for name, (words, label) in TABLES.items():
    latex = text(words[0], "my_study.ini", *words[1:], "--format", "tex", "-j", 1)
    check("\\caption" in latex and "\\section" not in latex and r"Flood\_1 \& 100" in latex,
          f"{name} is a float with a caption", latex)
    equal("\\begin{list}" in latex, name == "overview", f"{name}: only the whole comparison has the set-up")
    if not shutil.which("pdflatex"):
        check(True, f"{name} compiles # SKIP no pdflatex")
        continue

    write(f"{name}.tex", latex)
    write("thesis.tex", f"\\documentclass{{report}}\\begin{{document}}\\input{{{name}}}\\end{{document}}\n")
    done = subprocess.run(["pdflatex", "-interaction=nonstopmode", "thesis"], capture_output=True, text=True,
                          errors="replace", check=False)
    check(done.returncode == 0, f"{name} compiles", done.stdout)
    with open("thesis.aux", encoding="utf-8") as references:
        check(f"\\newlabel{{tab:my-study-{label}}}" in references.read(), f"{name} has its label")
end()
