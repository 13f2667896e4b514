# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer says which sender makes calls, and which one sends messages."""
from lab import check, end, run, text, write

# Only the calls meet the crash, so the two senders need a line each.
STUDY = """[scenario]\nreplications = 1\nduration = 20 s
[network]\nlatency = 1 ms\n[overlay]\nnodes = 3
[process shop]\nnode = 0\n[process office]\nnode = 1\n[process store]\nnode = 2
[rpc orders]\nserver = office
[rpc-client caller]\nprocesses = shop\nrpc = orders\ncalls = 10\nloop = open\narrivals = 1 s\ndeadline = 500 ms
[queue parcels]\nnode = 2
[producer seller]\nprocesses = shop\nto = parcels\ncount = 10\narrivals = 1 s
[consumer clerk]\nprocesses = store\nfrom = parcels
[failure outage]\nkind = crash\nnodes = 1\nat = 4.5 s
[variant early]\n[variant late]\nfailure.outage.at = 15 s\n"""

run(write("s.ini", STUDY), "-j", 1)
answer = " ".join(text("compare", "out").split())
check('calls of "caller"' in answer, "a client of RPC has calls", answer)
check('messages of "seller"' in answer and "or messages of" not in answer, "a producer has messages", answer)
end()
