# SPDX-License-Identifier: GPL-3.0-or-later
"""Racks that each site numbers for itself: domains = column(site, rack)."""
from by_hand import scenario
from lab import banyan, check, end, equal, run, says, text, write

# Three sites have the racks 1 and 2, with two hosts each.
HOSTS = [(site, rack) for site in ("east", "west", "north") for rack in (1, 2) for _ in range(2)]
write("hosts.csv", "name,site,rack,region\n" + "".join(f"h{node},{site},{rack},{site == 'east'}\n"
                                                       for node, (site, rack) in enumerate(HOSTS)))
FLEET = "[overlay] kind = complete; nodes = 12; node-table = hosts.csv; [network] sites = column(site); "
CRASH = FLEET + "[scenario] replications = 30; [failure f] kind = crash; count = 1; spare = none; at = 1 s; domains = "


def victims(domains):
    rows = run(scenario(CRASH + domains), "-j", 1)("SELECT run, node FROM event WHERE kind = 'down'")
    return {frozenset(node for other, node in rows if other == one) for one, _ in rows}


def hosts_by(key):
    return {frozenset(node for node, host in enumerate(HOSTS) if key(host) == key(one)) for one in HOSTS}


equal(victims("column(site, rack)"), hosts_by(lambda host: host), "each run crashes one rack of one site")
equal(victims("column(rack)"), hosts_by(lambda host: host[1]), "one column joins the racks of all sites")

for domains, has_note in ("column(rack)", True), ("column(site, rack)", False), ("column(region)", False):
    done = banyan("check", scenario(CRASH + domains))
    equal((done.returncode, "spans several sites" in " ".join((done.stdout + done.stderr).split())), (0, has_note),
          f"a note says if racks are joined across sites: {domains}")

says(2, "hall", "an unknown first column is an error", "check", scenario(CRASH + "column(hall, rack)"))
check("domains = column(site, rack)" in text("topology", "hosts.csv"), "topology offers both columns")
write("unique.csv", "name,site,rack\na,east,e1\nb,east,e1\nc,west,w1\n")
check("column(site, rack)" not in text("topology", "unique.csv"), "unless each rack is in one site")

for members in '"each(sites)"', "Each(sites)":
    rows = run(scenario(FLEET + f"[nodes zone] members = {members}"), "-j", 1)
    equal(rows("SELECT count(*) FROM metric WHERE name LIKE 'delivery_ratio[nodes.zone-%'"), [(3,)],
          f"{members} gives one set per site")
end()
