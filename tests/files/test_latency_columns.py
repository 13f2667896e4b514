# SPDX-License-Identifier: GPL-3.0-or-later
"""If no title says which column has the latencies, Banyan lists the columns, and recommends none."""
import subprocess

from by_hand import expect, scenario
from lab import banyan, check, end, says, text, write

PAIR = "[overlay] nodes = 2; [network] latency = "
LOG = "2026-03-01 10:00:00,gateway,OK,36.1,40,44.2,1.5\n2026-03-01 10:05:00,gateway,OK,35.9,40,47.9,2.5\n"

for header, column in ("", "5"), ("at,host,state,p,q,r,s\n", "q"), ("at,host,state,rtt1,rtt2,rtt3,rtt4\n", "rtt2"):
    for content in header + LOG, (header + LOG).replace(",", ";").replace(".", ",").replace("\n", "\r\n"):
        shown = text("topology", write("probes.csv", content))
        check("(35.9 to 36.1)" in shown and "(1.5 to 2.5)" in shown and "value = COLUMN" in shown and
              "\nin [network]" not in shown, f"topology lists the columns around {column}", shown)
    says(2, "(40 to 40)", "so does a scenario", "check",
         scenario(PAIR + "empirical(probes.csv, unit = ms)"))
    expect("the chosen one is used", PAIR + f"empirical(probes.csv, value = {column}, unit = ms)", latency_mean_ms=40)

shown = text("topology", write("probes.csv", "at,host,state,rtt_min,rtt_avg,rtt_max,rtt_mdev\n" + LOG))
check("from 40 to 40 ms" in shown and "several columns" not in shown, "a title can decide", shown)

for titles, latency in (("rtt_min,rtt_avg,duration", 40), ("ping_min,duration,count", 3), ("rtt_min,avg_load,count", 3),
                        ("latency_min,latency_p50,latency_p99", 40), ("rtt_min,rtt_median,rtt_max", 40),
                        ("min_rtt,median_rtt,max_rtt", 40), ("latency_min,latency,latency_max", 40),
                        ("rtt_min,rtt_median,rtt_avg", 70), ("ping_min,ping_id,ping_max", 3)):
    write("probes.csv", titles + "\n3,40,70\n3,40,70\n")
    expect(f"only a typical latency displaces the minimum: {titles}", PAIR + "empirical(probes.csv, unit = ms)",
           latency_mean_ms=latency)

for date in "01.03.2026", "1-Mar-26":
    says(0, "5 (40 to 40)", f"a log can have dates such as {date}", "topology",
         write("probes.csv", LOG.replace("2026-03-01", date)))

write("fping.txt", "192.0.2.1 : 10.0 - 10.0 90.0\n192.0.2.2 : 10.0 10.0 - 90.0\n")
says(2, "one value per line", "several probes in a row are refused", "check", scenario(PAIR + "empirical(fping.txt)"))
expect("a number keeps its meaning", PAIR + "empirical(fping.txt, value = 6, unit = ms)", latency_mean_ms=90)
write("fping.txt", "10.0\n-\n10.0\ntimed out\n10.0\n")
expect("one value per line works", PAIR + "empirical(fping.txt, unit = ms)", latency_mean_ms=10)

for width in 12, 13:
    done = banyan("check", scenario(PAIR + f"empirical({write('wide.csv', ','.join('5' * width))}, unit = ms)"))
    check("12 (5 to 5)" in done.stderr and (" more" in done.stderr) == (width > 12),
          f"twelve of {width} are listed", done)

for header, column in ("", "column4"), ("from,to,delay1,delay2\n", "delay2"):
    shown = text("topology", write("links.csv", header + "a,b,3,40\nb,c,4,40\n"))
    check("link(COLUMN, UNIT)" in shown and "latency = link" not in shown, f"links with {column} get no line", shown)
    expect("but it can be chosen", f"[overlay] kind = file; path = links.csv; [network] latency = link({column}, ms)",
           latency_max_ms=80)
says(2, "'delay1' (3 to 4), 'delay2' (40 to 40)", "pairs get the list too", "check",
     scenario(PAIR + "matrix(links.csv, ms, one-way)"))

for top, line in (("PING a (192.0.2.7) 56(84) bytes of data.\n", "64 bytes from a: icmp_seq=1 ttl=55 time=%d.0 ms\n"),
                  ("Pinging a with 32 bytes of data:\r\n", "Reply from 192.0.2.7: bytes=32 time=%dms TTL=55\r\n")):
    write("ping.log", top + "".join(line % time for time in (20, 21, 22)))
    says(2, "output of ping", "the output of ping is named", "check", scenario(PAIR + "empirical(ping.log)"))
    command = banyan("topology", "ping.log").stderr.split("with: ")[1]
    subprocess.run(command.replace("FILE", "ping.log"), shell=True, check=True)
    says(0, "3 values from 20 to 22 ms", "and the advised command extracts its times", "topology", "times.txt")
end()
