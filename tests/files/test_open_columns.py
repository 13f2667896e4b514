# SPDX-License-Identifier: GPL-3.0-or-later
"""If a file leaves a column or a meaning open, an error asks for it.  A format without a reader is called so."""
import json

from by_hand import expect, scenario
from lab import banyan, check, end, says, text, write

PAIR = "[overlay] nodes = 2; [network] placement = in-order; latency = "
GRAPH = "[overlay] kind = file; path = "
TRACE = "[failure f] kind = churn; trace = "


def asks(what, content, use, question, name="t.csv"):
    write(name, content)
    done = banyan("check", scenario(use.replace("FILE", name)))
    check(done.returncode == 2 and f"{name}:" in done.stderr and question in done.stderr and
          done.stderr.count("\n") == 1, what, done.stdout + done.stderr)


# ---- a column that is left over gets no role ----

# One host is down for 30 of 100 s.
OUTAGES = [{"state": "down", "start": 0, "end": 10}, {"state": "offline", "start": 80, "end": 100}]
for source in "FILE", "table(FILE, outage_start = start, outage_end = end)":
    asks("neither the end nor the state is a node", json.dumps(OUTAGES), TRACE + source, "node = none", "t.json")
shown = " ".join(text("topology", "table(t.json, node = none)").split())
check("a trace of 1 node" in shown and "up 70 %" in shown, "the log of one node", shown)

UNIX_TIMES = "state,start,end\ndown,1700000100,1700000160\ndown,1700004000,1700004900\n"
says(2, "node = none", "topology takes no outages for links", "topology", write("t.csv", UNIX_TIMES))
LONG_NUMBERS = "road,start,end\nA1,1700000100,1700000160\nA2,1700000160,1700004900\n"
says(0, "3 nodes, 2 links", "nodes can have long numbers", "topology", write("t.csv", LONG_NUMBERS))

for what, content, use, question in [
    ("a rank is no weight", "name,rank\na,1\nb,2\nc,3\n", "[overlay] weights = FILE", "weight = COLUMN"),
    ("a height is no longitude", "name,lat,height\na,1,9\nb,2,8\n", PAIR + "cities(FILE)", "longitude = COLUMN"),
    ("a price is no download", "share,upload,price\n1,5 Mbit/s,9\n", "[network] classes = FILE", "download = COLUMN"),
    ("a day is no place", "day,probe,anchor,rtt\n1,a,b,5\n2,b,a,5\n", PAIR + "matrix(FILE, ms, rtt, value = rtt)",
     "from = COLUMN"),
    ("the number of a link is no node", "link,left,right\n7,0,1\n8,1,2\n", GRAPH + "FILE", "from = COLUMN"),
    ("nor is a title below another", "Ends,,Values\nnear,far,delay\na,b,5\n", GRAPH + "FILE", "from = COLUMN"),
    ("nor is the number of an outage", "id,service,outage_start,outage_end\n1,a,0,10\n2,a,20,30\n",
     TRACE + "FILE", "node = COLUMN"),
    ("nor is the name of an event", "time,event_name,router,state\n10,linkDown,a,down\n20,linkUp,a,up\n",
     TRACE + "FILE", "node = COLUMN"),
    ("or that of an incident", "Incident Name,Service,Outage Start,Outage End\nDisk full,a,10,20\nPower,a,30,40\n",
     TRACE + "FILE", "node = COLUMN"),
    ("without a header, the columns have their order", "up,3,100\ndown,3,200\n", TRACE + "FILE", "t.csv:1"),
]:
    asks(what, content, use, question)

# A table with one role needs no known title if it has one column, besides the row numbers of pandas.
SAMPLES = "[overlay] nodes = 2; [network] latency = empirical(FILE, unit = ms)"
asks("the second of two columns is not the value", "left,right\n7,9\n", SAMPLES, "value = COLUMN")
for what, content in [("the only column", "sample\n7\n"), ("even with the title of row numbers", "index\n7\n"),
                      ("the one beside row numbers", ",0\n0,7\n1,7\n")]:
    expect(what, SAMPLES.replace("FILE", write("t.csv", content)), latency_max_ms=7)

write("t.csv", "id,outage_start,outage_end\n1,0,10\n2,20,30\n")
says(0, "a trace of 2 nodes", "if no other column can have the nodes, id has them", "topology", "t.csv")
asks("chosen times need a header", "a,0,10\nb,20,30\n", TRACE + "table(FILE, start = 2, end = 3)", "no header")

# ---- of several columns that fit, none is the first ----

CLOUDS = "from_cloud,from_region,to_cloud,to_region,rtt\nx,a,x,b,10\nx,b,y,c,30\ny,c,x,a,50\n"
asks("clouds or regions as places", CLOUDS, PAIR + "matrix(FILE, ms, rtt)", "from = COLUMN, to = COLUMN")
asks("clouds or regions as nodes", CLOUDS, GRAPH + "FILE", "from = COLUMN, to = COLUMN")
expect("the regions are chosen", PAIR + "matrix(t.csv, ms, rtt, from = from_region, to = to_region)", latency_max_ms=5)

COUNTRIES = "router1,router2,src_country,dst_country,delay\na,b,NO,SE,4\nb,c,SE,NO,5\na,c,NO,NO,1\n"
for what, content, use, question in [
    ("ports are no nodes", "near,far,src_port,dst_port\na,b,1,2\nb,c,1,2\n", GRAPH + "FILE", "from = COLUMN"),
    ("nor are regions", "r1,r2,region1,region2\na,b,x,y\nb,c,y,x\n", GRAPH + "FILE", "from = COLUMN"),
    ("nor are countries", COUNTRIES, GRAPH + "FILE", "from = COLUMN"),
    ("which are no places either", COUNTRIES, PAIR + "matrix(FILE, ms, one-way)", "from = COLUMN"),
    ("clouds or regions behind a time", "time," + CLOUDS.replace("\n", "\n1,", 3), PAIR + "matrix(FILE, ms, rtt)",
     "from = COLUMN"),
    ("two hosts in a trace", "time,old_host,new_host,event\n1,a,b,down\n", TRACE + "FILE", "node = COLUMN"),
    ("two uploads", "share,upload_low,upload_max,download\n1,1 Mbit/s,2 Mbit/s,9 Mbit/s\n",
     "[network] classes = FILE", "upload = COLUMN"),
]:
    asks(what, content, use, question)

write("t.csv", "day,probe,src_host,dst_host,rtt\n1,p,a,b,14\n")
expect("hosts are the ends in any column", PAIR + "matrix(t.csv, ms, rtt)", latency_max_ms=7)

write("t.csv", "duration,rtt_avg\n60,7\n")
expect("the duration of a measurement is no latency", "[overlay] nodes = 2; [network] latency = "
       "empirical(t.csv, unit = ms)", latency_max_ms=7)

# ---- meanings ----

ROWS = "a,0,10,{}\na,90,100,{}\n"
asks("an incident can have ended an uptime", "node,start,end,incident_id\n" + ROWS.format(1, 2), TRACE + "FILE",
     "uptimes or outages")
asks("so can a crash", "node,start,end,type\n" + ROWS.format("crash", "leave"), TRACE + "FILE", "uptimes or outages")
asks("a spreadsheet's days can be seconds", "node,outage_start,outage_end\na,45376.25,45376.5\n", TRACE + "FILE",
     "unit = s")
says(0, "lasts 45376.5 s", "and a unit decides", "check", scenario(TRACE + "t.csv; unit = s"))
asks("the first link of a chain can look like its size", "3 2\n2 1\n1 0\n", GRAPH + "FILE", "format = csv", "t.txt")
expect("and is then declared", GRAPH + "t.txt; format = csv", latency_max_ms=30)

# ---- formats ----

POINTS = [{"type": "Feature", "properties": {"id": i}, "geometry": {"type": "Point", "coordinates": [10.5 + i, 50.1]}}
          for i in range(3)]
for kind in "cities", "coordinates":
    asks(f"GeoJSON as {kind}", json.dumps({"type": "FeatureCollection", "features": POINTS}), f"{PAIR}{kind}(FILE)",
         "GeoJSON are not supported", "t.json")

BLOCKS = "# map\noption tries 7\n" + "".join(f"host box{i} {{\n\tid -{i}\n\talg list\n}}\n" for i in range(3))
for use in GRAPH + "FILE", "[overlay] node-table = FILE", "[overlay] node-table = table(FILE, name = none)":
    asks("blocks in braces", BLOCKS, use, "map.txt:3: this format, with blocks in braces, is not supported", "map.txt")
says(2, "blocks in braces", "topology says so too", "topology", "map.txt")
says(0, "2 nodes", "a cell can have such a block", "topology", write("t.csv", 'host,tags\na,"{\n}"\nb,"{\n}"\n'))

# ---- merged members of YAML ----

for merged in "*d", "[*d, {rack: r9}]", "*l":
    write("t.yaml", "d: &d {rack: r1}\nl: &l [*d, {rack: r9}]\nnodes:\n"
          f"- {{name: a, <<: {merged}}}\n- {{<<: {merged}, name: b, rack: r2}}\n")
    shown = " ".join(text("topology", "t.yaml").split())
    check("the first is a " in shown and "rack: r1, r2" in shown, f"own members precede {merged}", shown)
end()
