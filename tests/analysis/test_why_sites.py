# SPDX-License-Identifier: GPL-3.0-or-later
"""`why` tries gossip without its preference for the own site."""
from by_hand import scenario
from lab import check, end, text

SITES = ("[network] sites = 2; access = 1 ms; [overlay] kind = complete; nodes = 20; [workload w] publications = 2; "
         "[protocol] kind = gossip; ")

apart = text("why", scenario(SITES + "mode = anti-entropy; fanout = 1; other-sites = 0 %"), "-j", 1)
check("other-sites = off" in apart, "the remedy for sites without contacts", apart)

uniform = text("why", scenario(SITES + "fanout = 1"), "-j", 1)
check("other-sites" not in uniform, "no such advice if the key is off", uniform)
end()
