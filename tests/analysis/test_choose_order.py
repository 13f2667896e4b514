# SPDX-License-Identifier: GPL-3.0-or-later
"""`banyan choose` prefers the faster of nearly equal costs, and stores each run under its own variant."""
from lab import NETWORK, ask, end, equal, query, write

# Any protocol needs 50 ms and 1,000 B for each of two receivers.  The variant is faster, but pays for a header.
QUESTION = (NETWORK + "[scenario]\ndrain = 1 s\n[overlay]\nkind = star\nnodes = 3\n"
            "[workload w]\nkind = publish\npublications = 1\nsize = 1000 B\n"
            "[expect goal]\nmetric = delivery_ratio\nop = ge\nvalue = 99 %\n"
            "[variant quick]\nprotocol.kind = flood\nnetwork.latency = 10 ms\n")

for header, wins in (19, True), (21, False):
    answer = ask("choose", write("s.ini", f"{QUESTION}network.header = {header} B\n"), "--minimize=bytes", "-o", "out")
    equal(answer["best"] == "quick", wins, f"{header / 10} % more bytes are {'a' if wins else 'no'} tie")

stored = query("out")("SELECT variant, min, max FROM summary WHERE metric = 'bytes' AND "
                      "variant IN ('quick', 'unicast') ORDER BY variant")
equal(stored, [("quick", 2042, 2042), ("unicast", 2000, 2000)], "the stored runs belong to their variants")
end()
