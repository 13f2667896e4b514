# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the tables and texts of a document in each of its formats.  It finds a cell by its position, so a test that
uses it does not depend on our headings."""
import collections
import html
import re

from screen_reader import rows_of

Table = collections.namedtuple("Table", "headings rows")

NUMBER = r"[+−]?\d[\d,]*(?:\.\d+)?(?:e[-+]\d+)?"
VALUE = re.compile(rf"(?P<bound>>?)(?P<number>{NUMBER})(?P<marks>[*#!]*)")
INTERVAL = re.compile(rf"({NUMBER}) to ({NUMBER})")
ANNEXED = re.compile(rf"(?P<value>.+?) (?:\((?P<interval>{NUMBER} to {NUMBER}|in all runs|exact)\)|"
                     r"(?P<verdict>(?:met|missed|not proven)(?: in .*|\?)?))")
LATEX_SYMBOLS = {r"\textgreater": ">", r"\textless": "<", r"\ensuremath{-}": "−", r"\ensuremath{\geq}": "≥",
                 r"\ensuremath{\leq}": "≤", "``": '"', "''": '"', "~": " ", "\\\\": " ", "\\ ": " ",
                 "`": "'", r"\textasciigrave": "`", r"\ldots": "…", "--": "–"}


def one_line(text):
    return " ".join(text.split())


def number(text):
    """Returns the value of a printed number, and the size of its last digit."""
    digits, _, exponent = text.replace(",", "").replace("−", "-").partition("e")
    power = 10.0 ** int(exponent or 0)
    return float(digits) * power, power * 10.0 ** -len(digits.partition(".")[2])


def is_numeric(cell):
    return bool(VALUE.fullmatch(cell) or INTERVAL.fullmatch(cell))


def markdown_text(markup):
    return one_line(html.unescape(re.sub(r"\\(.)|\*", r"\1", markup)))


def split_annexes(table, interval_heading=""):
    """Gives the intervals and verdicts that share the cells of their values a column of their own."""
    headings, rows = [], [[] for _ in table.rows]
    for c, heading in enumerate(table.headings):
        joined = [re.match(r"[>\d]|no (value|rec)", row[c]) and ANNEXED.fullmatch(row[c]) for row in table.rows]
        is_difference = "difference" in heading or any(row[c] == "baseline" for row in table.rows)
        has_annex = any(joined) and not is_difference
        annex_heading = "verdict" if any(found and found["verdict"] for found in joined) else interval_heading
        headings += [heading, f"{heading}: {annex_heading}"] if has_annex else [heading]
        for row, whole, found in zip(rows, table.rows, joined):
            if has_annex and found:
                row += [found["value"], (found["interval"] or found["verdict"]).replace("in all", "same in all")]
            else:
                row += [whole[c], ""] if has_annex else [whole[c]]
    return Table(headings, rows)


def with_case_column(table, is_heading):
    """Turns the rows that only name a case into a first column."""
    rows, case = [], None
    for row, heads in zip(table.rows, is_heading):
        if heads:
            case = row[0]
        else:
            rows.append([case, *row])
    return Table(["case", *table.headings], rows) if any(is_heading) else table


def markdown_tables(document):
    """Returns the tables with the columns that they have in HTML."""
    legend = re.search(r"A value is followed by the (.*)\.", document)
    tables = []
    for block in re.findall(r"^(?:\|.*\n)+", document, re.M):
        headings, _, *rows = [[markdown_text(cell) for cell in re.split(r"(?<!\\)\|", line)[1:-1]]
                              for line in block.splitlines()]
        is_heading = [line.startswith("| **") for line in block.splitlines()[2:]]
        table = with_case_column(Table(headings, rows), is_heading)
        tables.append(split_annexes(table, legend and one_line(legend[1])))
    return tables


def without_overview(document):
    """Returns the output of `compare`, as text or Markdown, up to the table that the answer quotes."""
    return re.split(r"^\**Overview\**$", document, flags=re.M)[0]


def detailed_tables(document):
    return markdown_tables(without_overview(document))


def is_in_time(table):
    """True for the table of `compare` on the deliveries in time, which alone has a row for the baseline."""
    return table.rows[0][-1] == "(baseline)"


def markdown_paragraphs(document):
    """Returns the entries of the set-up without their labels, the titles of tables, and the notes."""
    lines = [re.sub(r"^ *- (\*\*.*?:\*\*)?", "", line) for line in document.splitlines() if line[:1] not in "|#"]
    return [text for text in map(markdown_text, lines) if text]


def markdown_notes(document):
    """Returns the paragraphs below the first table.  A test finds its note by a mark, key, name or number."""
    return markdown_paragraphs(document[document.index("\n|"):])


def annex_beside(below):
    return f" {below[1]}" if re.match("met|missed|not proven", below[1]) else f" ({below[1].replace('--', ' to ')})"


def latex_text(markup):
    markup = re.sub(r"\\\\\[-.5ex\]\\scriptsize (.*?)(?=\\end{tabular})", annex_beside, markup)
    markup = re.sub(r"\\makebox\[.*?\]\[.\]|\\multicolumn{\d+}{l}", "", markup)
    markup = re.sub(r"\\begin{tabular}\[.\]{@{}.@{}}|\\end{tabular}|\\penalty\d+", "", markup)
    for command, symbol in LATEX_SYMBOLS.items():
        markup = markup.replace(command, symbol)
    return one_line(re.sub(r"\\([%#_&$])|\\[a-z]+|[{}]", r"\1", markup))


def latex_rows(document):
    """Returns the rows of all tables, without their headings, and with the columns that they have in HTML."""
    rows = []
    for body in re.findall(r"^\\banyanrule{\.05em}\n((?:.* \\\\\n|\\noalign.*\n)+)", document, re.M):
        above, own, is_heading = [], [], []
        for line in re.findall(r".* \\\\$", body, re.M):
            cells = [latex_text(cell) for cell in line.split(" & ")]
            is_heading.append(line.startswith(r"\multicolumn"))
            if is_heading[-1]:
                own.append(cells)
                continue

            omitted = next((i for i, cell in enumerate(cells) if cell), 0) if above else 0  # repeated labels
            above = above[:omitted] + cells[omitted:]
            own.append(above)
        rows += split_annexes(with_case_column(Table([""] * len(above), own), is_heading)).rows
    return rows


def html_text(markup):
    return one_line(html.unescape(re.sub(r"<[^<>]*>", "", markup)))


def html_rows(document):
    rows = [re.findall(r"<td\b[^>]*>(.*?)</td>", row) for row in re.findall(r"<tr\b.*?</tr>", document, re.S)]
    return [list(map(html_text, row)) for row in rows if row]


def terminal_rows(screen):
    return [list(row.values()) for block in screen.split("\n\n") for row in rows_of(block)]


def figures(screen):
    """Returns the cells of all tables on a screen as one line, with " | " between the rows."""
    return " | ".join(one_line(" ".join(row)) for row in terminal_rows(screen))


def below_setup(screen):
    """Returns the tables and notes of a screen as one line."""
    return one_line(screen[screen.index("─"):].replace("─", ""))


def without_next_commands(screen):
    """The last paragraph names the directory of the results."""
    return screen[:screen.rindex("\n\n")]


def explained_marks(screen):
    return set(re.findall(r"^([*#!>]) ", screen, re.M))
