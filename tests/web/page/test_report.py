# SPDX-License-Identifier: GPL-3.0-or-later
"""A report has the numbers of `run`, `compare` and `why` in each format, and no others.  Markdown converts to Word."""
import json
import re
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path

from document_reader import (html_rows, html_text, is_numeric, latex_rows, markdown_tables, markdown_text, number,
                             one_line, without_overview)
from lab import ask, check, end, equal, run, text, write

if not (shutil.which("gnuplot") and shutil.which("pandoc")):
    print("1..0 # SKIP gnuplot or pandoc is not installed")
    sys.exit()

MULTICAST = ("[scenario];replications = 6;[network];latency = uniform(10 ms, 100 ms);[overlay];nodes = 30;"
             "[workload news];kind = publish;publications = 10;interval = 500 ms;"
             "[variant tree];overlay.kind = kary-tree;overlay.arity = 3;protocol.kind = tree;"
             "[variant mesh];overlay.kind = random-regular;overlay.degree = 4;protocol.kind = flood;")
SWEEP = MULTICAST + "[failure f];kind = crash;at = 0 s;[sweep];failure.f.fraction = 0 %, 20 %, 40 %"
CHURN = (MULTICAST + "[variant direct-from-source];overlay.kind = star;protocol.kind = flood;"
         "[failure comings];kind = churn;at = 2 s;session = exponential(10 s);downtime = exponential(2 s)")
SENDERS = ("[scenario];replications = 2;duration = 60 s;[network];latency = 10 ms;[overlay];nodes = 3;"
           "[process client];node = 0;[process server];node = 1;[rpc desk];server = server;"
           "[rpc-client direct];processes = client;rpc = desk;calls = 30;arrivals = 1 s;loop = open;deadline = 1 s;"
           "[queue inbox];node = 2;[producer queued];processes = client;to = inbox;count = 30;arrivals = 1 s;"
           "[consumer reader];processes = server;from = inbox;ack = manual;"
           "[failure outage];kind = crash;nodes = 1;at = 10 s;recover-after = 10 s")


def values(rows):
    return [cell for row in rows for cell in row if is_numeric(cell)]


def markdown_rows(document):
    return [row for table in markdown_tables(document) for row in table.rows]


def printed(command, *options):
    source = ("s.ini", "-o", "out") if command == "run" else ("out",)
    return markdown_rows(without_overview(text(command, *source, "--format", "md", *options)))


def report(form):
    return Path(text("report", "out", "--format", form).strip()).read_text(encoding="utf-8")


def run_briefly(scenario):
    run(write("s.ini", scenario.replace(";", "\n") + "\n"), "-j", 1, "--replications", 2)


def replay_data():
    return json.loads(re.search(r'id="data">(.*?)</script>', report("html"))[1])


class Report:
    def __init__(self, scenario):
        run(write("s.ini", scenario.replace(";", "\n") + "\n"), "-j", 1)
        self.html, self.markdown, self.latex = map(report, ("html", "markdown", "latex"))
        self.sections = dict(re.findall(r'<section id="section-(.*?)">(.*?)</section>', self.html, re.S))

    def rows(self, section):
        return html_rows(self.sections[section])

    def check_chart(self, column):
        cells = json.loads(re.search(r'id="data">(.*?)</script>', self.html)[1])["metric"]["cells"]
        equal(sorted(cell[3].split()[0] for cell in cells), sorted(row[column] for row in printed("run")[:len(cells)]),
              "the script has the values of run")

    def check_formats(self):
        equal(self.rows("results"), printed("run"), "the results are the tables of run")
        equal(markdown_rows(self.markdown), html_rows(self.html), "Markdown has the same tables")
        equal(sorted(values(latex_rows(self.latex))), sorted(values(html_rows(self.html))), "and so has LaTeX")

        further = values(self.rows("appendix"))
        check(further and set(further) <= set(values(printed("run", "--all"))), "the appendix has values of --all")

        plain = markdown_text(self.markdown).replace("*", "")
        texts = re.findall(r"^<(?:p|figcaption)>(.*)", self.html, re.M)
        equal([words for words in map(html_text, texts) if words.replace("*", "") not in plain
               and not words.startswith("Figure")], [], "and the same sentences")

        figures = set(re.findall(r'<figure id="(figure-\d+)"', self.html))
        equal(set(re.findall(r'href="#(figure-\d+)"', self.html)), figures, "the text cites each figure")


def sweep():
    made = Report(SWEEP)
    made.check_formats()
    made.check_chart(2)
    equal(made.rows("comparison"), printed("compare"), "the comparison is that of compare")

    exact = [100 * row["difference"] for row in ask("compare", "out", "--metric", "delivery_ratio")["comparisons"]]
    shown = [number(row[3])[0] for row in made.rows("comparison")[:3]]
    check(max(exact) > 20 and all(abs(a - b) <= 0.0501 for a, b in zip(exact, shown, strict=True)),
          "a difference is as precise as its values", (exact, shown))

    why = text("why", "out", "-j", 1)
    causes = made.rows("missed-deliveries")
    check(causes and all(f" {' '.join(row)} " in one_line(why) for row in causes), "the causes are those of why", why)
    example = html_text(re.findall("<p>(.*?)</p>", made.sections["missed-deliveries"])[-1])
    check("→" in example and example in one_line(why), "and so is the example", (example, why))
    word(made)
    github(made)
    screen_readers(made)


def word(made):
    subprocess.run(["pandoc", "--quiet", "report.md", "-o", "report.docx"], cwd="out", check=True)
    with zipfile.ZipFile("out/report.docx") as archive:
        body = archive.read("word/document.xml").decode()
        images = [name for name in archive.namelist() if name.endswith(".svg")]

    captions = [html_text(caption) for caption in re.findall(r'"ImageCaption" />(.*?)</w:p>', body)]
    check(len(images) == len(captions) == made.markdown.count("](plots/") > 1, "Word has all figures", images)
    check(all(len(caption.split()) > 4 and ".svg" not in caption for caption in captions), "with captions", captions)
    equal([html_text(body).count(caption) for caption in captions], [1] * len(captions), "each of them once")

    tables = markdown_tables(made.markdown)
    equal((body.count("<w:tbl>"), body.count('"TableCaption"')), (len(tables),) * 2, "and all tables with theirs")

    # A letter of 10 pt is about 90 twentieths of a point wide.
    widths = map(int, re.findall(r'gridCol w:w="(\d+)"', body))
    longest = [max(map(len, " ".join(column).split())) for column in zip(tables[0].headings, *tables[0].rows)]
    check(all(width >= 90 * letters for width, letters in zip(widths, longest)), "a column has room for its words")


def github(made):
    page = subprocess.run(["pandoc", "-f", "gfm", "--wrap=none"], input=made.markdown, capture_output=True,
                          encoding="utf-8", check=True).stdout
    paragraphs = [html_text(words) for words in re.findall("<p>(.*?)</p>", page)]
    captions = [html_text(words) for words in re.findall("<figcaption.*?>(.*?)</figcaption>", made.html)]
    check(len(captions) > 5 and set(captions) <= set(paragraphs), "GitHub's Markdown shows each caption", paragraphs)


def screen_readers(made):
    figures = re.findall(r'<figure id="figure-.*?</figure>', made.html, re.S)
    names = [set(re.findall(r'<svg[^>]* role="img"(?: aria-labelledby="(.*?)")?', figure)) for figure in figures]
    captions = [set(re.findall(r'<figcaption id="(.*?)"', figure)) for figure in figures]
    check(figures and names == captions, "the caption of a figure is the name of its images", (names, captions))


def churn():
    made = Report(CHURN)
    made.check_formats()
    made.check_chart(1)
    check(not any("comings" in row for row in html_rows(made.html)), "there is no log of failure events")
    comparison = re.search(r"tab:s-compare.*?\\end{table", made.latex, re.S)[0]
    equal(comparison.count(r"\banyantable"), 1, "a long name does not part the differences from their intervals")

    first = printed("compare")
    equal(sorted(values([row]) for row in made.rows("comparison")[:len(first)]), sorted(values([row]) for row in first),
          "all variants are compared with the first")
    second = [row for row in printed("compare", "--against", "mesh") if row[0] in ("mesh", "direct-from-source")]
    equal(sorted(values(made.rows("comparison")[len(first):])), sorted(values(second)), "and the third with the second")


def late_failure():
    made = Report(SWEEP.replace("at = 0 s", "at = 2 s").replace(" 20 %,", ""))
    title = re.search("<h1>(.*?)</h1>", made.html)[1]
    check("tree" in title and "mesh" in title, "a study without a title is named after its variants", title)

    notes = re.findall(r'<p class="note">(\w.*?)</p>', made.sections["comparison"])
    check(notes and len(notes) == len(set(notes)), "a section has each unmarked note once", notes)


def no_receiver():
    run(write("s.ini", (MULTICAST + "[failure f];kind = crash;fraction = 100 %;at = 2 s;").replace(";", "\n")), "-j", 1)
    first = markdown_tables(report("md"))[0]
    check("no receiver" in first.rows[0], "the table says why there is no delivery ratio", first)


def senders():
    made = Report(SENDERS)
    made.check_formats()
    check("comparison" not in made.sections and "latency" not in made.sections, "empty sections are left out")

    captions = [html_text(caption) for caption in re.findall("<figcaption[^>]*><b>Figure.*?</b>(.*)", made.html)]
    check(captions and all(f": {caption} </div>" in markdown_text(made.markdown) for caption in captions),
          "the page has whole captions", captions)


def axis_of_misses():
    run_briefly(SWEEP + ";[plot p];x = failure.f.fraction;y = delivery_ratio;y-scale = misses;y-label = Lost")
    chart = replay_data()["metric"]
    check(chart["cells"][0][0] == 100 and "Lost" not in chart["label"], "deliveries do not get the label of misses")


def long_exchange():
    calls = SENDERS.partition("[queue")[0].replace("calls = 30;arrivals = 1 s", "calls = 1000;arrivals = 10 ms")
    run_briefly(calls + "[sweep];network.loss = 1 % .. 4 % step 1 %")
    charts = replay_data()["charts"]
    equal([chart["packets"] for chart in charts], [sum(row[7] for row in chart["rows"]) for chart in charts],
          "a shortened chart counts its packets in the same rows as its losses")


def fixed_seed():
    for line, parts in ("", []), ("overlay.seed = 5", ["overlay"]), ("network.seed = 5", ["network"]):
        run_briefly(MULTICAST + line)
        method = re.search(r"## Method\s+(.*)", report("md"))[1]
        equal(re.findall("overlay|network", method), parts, f"the method names the parts with a fixed seed: {parts}")


def exact_results():
    for extra, has_interval in ("", False), ("loss = 20 %", True):
        run_briefly("[overlay];kind = ring;[protocol];kind = flood;"
                    "[workload w];kind = publish;[sweep];overlay.nodes = 20, 30;[network];latency = 10 ms;" + extra)
        equal("range" in replay_data()["metric"]["runs"], has_interval, "the chart names a range if it has one")
        equal("bands" in report("md"), has_interval, "and so do the captions")


def overload():
    # The source sends 4 copies of 8 kbit twice a second.
    run_briefly(MULTICAST.replace("publications = 10", "publications = 40") + "label = Web;network.upload = 40 kbit/s")
    note = next(line for line in map(one_line, report("md").splitlines()) if "64 kbit/s" in line)
    check("Web" in note and "mesh" not in note, "a note calls a variant by its label, as the tables do", note)


def restarts():
    run_briefly("[network];latency = 10 ms;[overlay];kind = complete;nodes = 8;[protocol];kind = flood;"
                "[workload w];kind = publish;publications = 6;[failure f];kind = crash;nodes = 3;at = 0.5 s;"
                "[sweep];failure.f.recover-after = 0.2 s, 3 s")
    markdown = report("md")
    check("Why restarted nodes did not catch up" in markdown and "Why deliveries were missed" not in markdown,
          "a catch-up that fails has its causes without ordinary misses, at the point where it fails", markdown)

    run_briefly("[network];latency = 10 ms;[overlay];kind = complete;nodes = 8;[protocol];kind = flood;"
                "[workload w];kind = publish;publications = 6;[failure f];kind = crash;at = 0.5 s;recover-after = 3 s;"
                "[case one];failure.f.nodes = 3;[case three];failure.f.nodes = 3..5")
    check("with case = three, except by nodes that were down" in one_line(report("md")),
          "if no case catches up, that in which restarted nodes lack most is explained")


def users_text():
    label = r"*a* _b_ x^2^ ~c~ [d](e) <i>f</i> $g$ `h` \emph{i} @j | k --l m---n"
    scenario = MULTICAST.replace("[variant mesh]", f"[variant mesh];label = {label}")
    for question in "1. First?", "(a) Second?", ": Third?":
        run(write("s.ini", f"# {question}\n" + scenario.replace(";", "\n")), "-j", 1, "--replications", 1)
        tree = subprocess.run(["pandoc", "-t", "json"], input=report("md"), capture_output=True, encoding="utf-8",
                              check=True).stdout
        markup = re.findall(r'"t":"(Link|Raw\w+|Math|Code|Cite|Su\w+script|OrderedList|DefinitionList)"', tree)
        check(not markup and all(json.dumps(part) in tree for part in f"{question} {label}".split()),
              f"a label and the question '{question}' stay text", markup)


sweep()
churn()
late_failure()
no_receiver()
senders()
axis_of_misses()
long_exchange()
fixed_seed()
exact_results()
overload()
restarts()
users_text()
end()
