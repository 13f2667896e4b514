# SPDX-License-Identifier: GPL-3.0-or-later
"""The places of a number of sites, and what `check` says of their brokers."""
from by_hand import scenario
from lab import check, end, equal, run, says, write

RUNS = 12
PLACES = "us-east", "us-west", "europe", "asia"
write("wan.csv", "from,us-east,us-west,europe,asia\nus-east,1,30,40,90\nus-west,30,1,70,55\neurope,40,70,1,110\n"
                 "asia,90,55,110,1\n")
write("weights.csv", "name,weight\nus-east,5\nus-west,1\neurope,1\nasia,1\n")
CITIES = "us-east,39,-77", "us-west,37,-122", "europe,50,8", "asia,1,104"
write("equal.csv", "name,latitude,longitude\n" + "".join(f"{city}\n" for city in CITIES))
write("unequal.csv", "name,latitude,longitude,weight\n" + "".join(f"{city},{i + 1}\n" for i, city in enumerate(CITIES)))

MATRIX = "matrix(wan.csv, ms, one-way, diagonal = use"
FLEET = (f"[scenario] replications = {RUNS}; [network] latency = {MATRIX}); sites = 4; "
         "[overlay] kind = complete; nodes = 40; [protocol] kind = broker; brokers = 4; [record] deliveries = yes; ")
SETS = "".join(f"[nodes {place}] members = place({place}); " for place in PLACES)


def results(keys):
    return run(scenario(FLEET + keys), "-j", 1)


def receivers(keys):
    """Returns the numbers of receivers that some place has in some run.  Each gets 10 publications."""
    found = results(SETS + keys)("SELECT value / 10 FROM metric WHERE name IN (?, ?, ?, ?) AND value > 0",
                                 *(f"deliveries[nodes.{place}]" for place in PLACES))
    return sorted(count for (count,) in found)


EVEN = [9] * RUNS + [10] * 3 * RUNS
equal(receivers(""), EVEN, "four sites get the four places in every run")
equal(receivers("[network] latency = cities(equal.csv)"), EVEN, "also cities without weights")
equal(receivers("[network] sites = 2"), [19] * RUNS + [20] * RUNS, "two sites get two places")
for keys in ("placement = random", f"latency = {MATRIX}, weights = weights.csv)", "latency = cities(unequal.csv)"):
    check(max(receivers(f"[network] {keys}")) > 10, f"with {keys}, sites can share a place")
check(max(receivers("[network] sites = 5")) > 8, "so do more sites than places")

# Each publication crosses from the source's broker to the three others, and no further.  Without heartbeats in the
# run, nothing else leaves a site.
QUIET = "[scenario] settle = 0 s; duration = 10 s; [protocol] over = datagram; heartbeat = 1000 h; "
SITE_BYTES = "SELECT DISTINCT value FROM metric WHERE name = 'site_bytes'"
equal(results(QUIET)(SITE_BYTES), [(10 * 3 * 1000,)], "the traffic between the sites, in every run")

says(0, "brokers: 4 nodes: the lowest numbers that are no source, spread over the sites",
     "check does not call a count of brokers random", "check", scenario(FLEET))
says(0, "sites are at different random places", "the set-up tells the rule", "run", scenario(FLEET), "--details",
     "--replications", 1, "-o", "told")
end()
