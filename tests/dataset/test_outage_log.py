# SPDX-License-Identifier: GPL-3.0-or-later
"""A scenario can declare a table as a log of outages, and name its columns of hours."""
import re

from by_hand import scenario
from lab import end, equal, run, says, text, write


def churn(lines, choices):
    write("log.csv", "\n".join(lines) + "\n")
    return scenario("[scenario] duration = 48 h; settle = 0 s; [failure f] kind = churn; nodes = 1..2; "
                    f"mapping = in-order; trace = table(log.csv, {choices})")


def events(lines, choices):
    return run(churn(lines, choices), "-j", 1)("SELECT * FROM event")


LOG = "date,hour,host,duration_minutes", "2026-01-01,3,a,60", "2026-01-02,20,b,60"
wanted = events(("node,outage_start,outage_end", "a,0 h,1 h", "b,41 h,42 h"), "node = node")
equal(len(wanted) >= 3, True, "the reference has the outages")

for lines, choices in (
        (("host,from,to", "a,0 h,1 h", "b,41 h,42 h"), "outage_start = from"),
        (("host,x,y", "a,0 h,1 h", "b,41 h,42 h"), "outage_start = x, outage_end = 3"),
        (LOG, "outage_start = date, hour = hour, duration = duration_minutes"),
        (LOG, "outage_start = date, duration = duration_minutes"),
        (("start,start_hour,end,end_hour,host", "2026-01-01,23,2026-01-02,0,a", "2026-01-03,16,2026-01-03,17,b"),
         "outage_start = start"),
        (("date,hour,host,duration", "2026-01-01 03:00,3,a,1 h", "2026-01-02 20:00,20,b,1 h"), "outage_start = date"),
        (("date,hour,end_hour,host", "2026-01-01,3,4,a", "2026-01-02,20,21,b"), "outage_start = date"),
        (("date,start hour,end hour,host", "2026-01-01,23,0,a", "2026-01-03,16,17,b"), "outage_start = date"),
        (("date,at,end_hour,host", "2026-01-01,3,4,a", "2026-01-02,20,21,b"), "outage_start = date, hour = at"),
        (("day,hour,host,duration", "0,0,a,1 h", "1,17,b,1 h"), "outage_start = day, hour = hour"),
        (("date,at,host,end", "2026-01-01,03:30,a,04:30", "2026-01-02,20:30,b,21:30"),
         "outage_start = date, hour = at"),
        (("start,h1,end,h2,host", "2026-01-01,23,2026-01-02,0,a", "2026-01-03,16,2026-01-03,17,b"),
         "outage_start = start, hour = h1, end_hour = h2"),
        (("date,hour,host,event", "2026-01-01,3,a,down", "2026-01-01,4,a,up", "2026-01-02,20,b,down",
          "2026-01-02,21,b,up"), "hour = hour")):
    equal(events(lines, choices), wanted, f"{lines[0]} with {choices}")

for lines, choices, advice in (
        (LOG, "start = date", "'hour' is not used"),
        (LOG, "start = date", "hour = COLUMN"),
        (LOG, "start = date", "outage_start"),
        (LOG, "outage_start = date, hour = none", "25 h"),
        ((LOG[0], "46023,0.125,a,60", "46024,0.75,b,60"), "start = date, hour = hour", "fractions of a day"),
        (LOG, "start = hour", "'date' is not used"),
        (("date,hour,host,event", "2026-01-01,3,a,down", "2026-01-02,4,b,down"), "node = host",
         "'hour' is not used"),
        (("start,end,end_hour,host", "2026-01-01,2026-01-02,5,a", "2026-01-01,2026-01-03,5,b"), "start = start",
         "'end_hour' is not used"),
        (("date,hour,minute,host,duration", "2026-01-01,3,30,a,60", "2026-01-01,4,0,b,60"), "start = date, hour = hour",
         "'minute' is not used")):
    says(0, advice, f"{lines[0]} with {choices} gets a note", "check", "--strict", churn(lines, choices))

# Two nodes are down for 6 of their 2 * 471.5 hours.
DATED = "node,{},start_time,duration_hours", "a,2025-03-01,02:00,1", "b,2025-03-10,09:00,2", "a,2025-03-20,14:30,3"
wanted = events(("node,outage_start,outage_end", "a,0 h,1 h", "b,223 h,225 h", "a,468.5 h,471.5 h"), "node = node")
for title, choices in (("outage_date", "node = node"), ("Incident Date", "outage_start = start_time"),
                       ("date", "outage_start = start_time")):
    lines = DATED[0].format(title), *DATED[1:]
    equal(events(lines, choices), wanted, f"{title} completes the times of day")
    says(0, "up 99.36 %", "so the trace lasts 20 days", "check", churn(lines, choices))
SERIALS = DATED[0].format("outage_date"), "a,45717,02:00,1", "b,45726,09:00,2", "a,45736,14:30,3"
equal(events(SERIALS, "node = node"), wanted, "also as the day numbers of a spreadsheet")

# A spreadsheet can leave some dates as day numbers: 45717 is 2025-03-01.
for lines in ((SERIALS[0], DATED[1], SERIALS[2], DATED[3]),
              (SERIALS[0], SERIALS[1], *DATED[2:]),
              ("node,outage_date,start,end_date,end", "a,2025-03-01,02:00,45717,03:00",
               "b,2025-03-10,09:00,45726,11:00", "a,2025-03-20,14:30,45736,17:30"),
              ("node,outage_start,outage_end", "a,2025-03-01 02:00,45717.125", "b,45726.375,2025-03-10 11:00",
               "a,2025-03-20 14:30,2025-03-20 17:30"),
              ("node,outage_start,outage_end", "a,45717.083333333,2025-03-01 03:00", "b,45726.375,2025-03-10 11:00",
               "a,45736.604166667,2025-03-20 17:30")):
    equal(events(lines, "node = node"), wanted, f"day numbers among dates: {lines[1]} and {lines[2]}")
write("log.csv", "node,outage_start,duration\na,2024-03-25 01:00,10\nb,45377.5,10\n")
says(0, "lasts 126600 s", "the unit of the durations does not apply to a day number", "check",
     scenario("[scenario] duration = 48 h; [failure f] kind = churn; trace = log.csv; unit = min"))
says(0, "lasts 45726 s", "without dates, such numbers are seconds", "check",
     churn(("node,outage_start,outage_end", "a,45717,45720", "b,45721,45726"), "node = node"))

for title, dates in (("logged", "2025-03-01 2025-03-10"), ("Date of outage", "45717 45726"),
                     ("outage_date", "01/03/2025 10/03/2025"), ("outage_date", "2025-03-01 unknown"),
                     ("logged", "01-Mar 10-Mar"), ("logged", "2025-03-01T02:05:00Z 2025-03-10T09:05:00Z")):
    first, second = dates.split()
    for lines in ((f"node,{title},join,duration", f"a,{first},02:00,1 h", f"b,{second},09:00,2 h"),
                  (f"node,{title},time,event", f"a,{first},02:00,down", f"a,{second},09:00,up")):
        says(0, f"'{title}' is not used (dates", f"{lines[0]} with {dates} runs, with a note", "check", "--strict",
             churn(lines, "node = node"))

says(0, "the columns 'logged', 'cause' are not used", "one note lists all columns that have values", "check",
     churn(("node,logged,join,empty,duration,cause", "a,1 March,02:00,,1 h,power"), "node = node"))
equal("not used" in text("topology", write("log.csv", "\n".join(DATED).format("date"))), False, "if all are used, none")
TWO_DATES = "node,date,outage_date,start_time,duration_hours", *(row[:2] + "2025-04-01" + row[1:] for row in DATED[1:])
says(0, "'outage_date' is not used", "outage_date beside another date is named", "check",
     churn(TWO_DATES, "start = start_time"))
equal(events(TWO_DATES, "start = outage_date, hour = start_time"), wanted, "and a choice reads it")

says(0, "the column 'month' is not used", "days of two months", "check",
     churn(("node,month,day,join,duration", "a,3,30,02:00,1 h", "b,4,2,09:00,1 h"), "node = node"))
says(0, "are added to those in 'join'", "a date that repeats the time", "check",
     churn(("node,date,join,duration", "a,2025-03-01 02:00,02:00,1 h", "b,2025-03-10 09:00,09:00,1 h"), "node = node"))

# Day and month have one order in both columns of dates.
BOTH = "node,outage_date,start_time,end_date,end_time"
says(0, "lasts 1126800 s", "an end shows that the month is first", "check",
     churn((BOTH, "a,3/1/2025,2:00,3/14/2025,3:00", "b,3/1/2025,4:00,3/1/2025,5:00"), "node = node"))
says(0, "'outage_date', 'end_date' are not used", "a day is not taken for a month", "check",
     churn((BOTH, "a,3/1/2025,2:00,3/2/2025,3:00", "b,3/1/2025,4:00,3/1/2025,5:00"), "start = start_time"))
says(0, "read as uptimes", "the choice 'start' declares uptimes, also beside crash_date", "check",
     churn(("node,crash_date,start,end", "a,2025-03-01,02:00,03:00", "b,2025-03-01,02:30,04:00"), "start = start"))
says(0, "a trace of 2 nodes", "one outage of all nodes is no time series", "topology",
     write("log.csv", "node,outage_start,outage_end,delay\n" + "".join(
         f"{node},2025-03-01 02:00,2025-03-01 03:00,5\n" for node in "ab")))

ENDED = "node,date,start,{},end", "a,2025-03-01,02:00,2025-03-03,04:00"
says(0, "'repaired' is not used", "the dates of the ends are named too", "check",
     churn((ENDED[0].format("repaired"), ENDED[1]), "start = start"))
says(0, "lasts 180000 s", "and the title end_date reads them", "check",
     churn((ENDED[0].format("end_date"), ENDED[1]), "start = start"))
says(2, "uptimes or outages", "beside whole times, outage_date says nothing", "check",
     churn(("node,start,end,outage_date", "a,2025-03-01 02:00,2025-03-03 04:00,2025-03-03"), "node = node"))

# Of 2 * 100 s, the rows cover 30.
ROWS = "a,0,10\nb,80,100\n"
for name in "outages.csv", "uptimes.csv", "march.csv":
    write(name, "machine,start,end\n" + ROWS)
    asks = "for uptimes, write table(FILE, start = start); for outages, write table(FILE, outage_start = start)"
    says(2, asks, f"the name {name} decides nothing", "check", scenario(f"[failure f] kind = churn; trace = {name}"))
offered = re.findall(r"for (\w+) +trace = (.*)", text("topology", "table(march.csv, node = machine)"))
equal([meaning for meaning, _ in offered], ["uptimes", "outages"], "topology offers both meanings")
for (meaning, source), percent in zip(offered, (15, 85)):
    says(0, f"nodes are up {percent} %", f"its line for {meaning} works", "check",
         scenario(f"[failure f] kind = churn; trace = {source}"))

write("absences.csv", "node,leave,join\n" + ROWS)
advice = "table(FILE, outage_start = leave, outage_end = join)"
says(2, advice, "a node that leaves before it joins has an outage", "check",
     scenario("[failure f] kind = churn; trace = absences.csv"))
says(0, "nodes are up 85 %", "and that advice works", "check",
     scenario(f"[failure f] kind = churn; trace = {advice.replace('FILE', 'absences.csv')}"))

for row in "2026-01-03,25", "2026-01-03,", "2026-01-03,-1", "2026-01-03,noon", "2026-01-03 05:00,3":
    says(2, "log.csv:4: ", f"refused: {row}", "check", churn((*LOG, row + ",a,60"), "outage_start = date, hour = hour"))
says(2, "conflicts", "a row has one start", "check", churn(LOG, "outage_start = date, start = date"))
says(2, "mean 'outage_start'", "a misspelled key gets a hint", "check", churn(LOG, "outage-start = date"))
end()
