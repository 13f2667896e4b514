# A strip for each row: the share of the receivers that miss a publication, and above it those that get it late.
#
# usage:  gnuplot -c strips.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:   a header, then a block per strip, two blank lines between: name, publication time, missed (%), late (%).
#         A step has two rows, at its start and at its end.
# labels: missed, late: the two colours; has_late (repeated): 1 if a strip has both; the failures, as in curves.gp
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("strips.gp")]
load here."style.gp"
load here."frame.gp"

# gnuplot distorts an area that leaves its panel, so cut the steps at the axes.
within(v, low, high) = v < low ? low : v > high ? high : v
area(share, key) = ", data index p using (within($2, xmin, xmax)):(within(".share.", ymin, ymax)) with filledcurves x1 ".\
    sprintf("linecolor rgb '#%06x' fillstyle solid 1 noborder", int(number(key, 1)))
edge(tag, x) = sprintf("set arrow %d from %.10e, graph 0 to %.10e, graph 1 nohead front ", tag, x, x).\
    "linecolor rgb ink linewidth 0.8 dashtype (2, 3)"

spans = count("from"); array span_strip[spans + 1]
do for [i = 1:spans] { span_strip[i] = number("block", i) }
set multiplot
do for [p = 1:panels] {
    eval place(p)
    do for [i = 1:spans] {
        unset object i; unset arrow 1000 + 2*i; unset arrow 1001 + 2*i
        if (span_strip[i] != p) { continue }
        a = number("from", i); z = number("until", i)
        eval edge(1000 + 2*i, a)
        if (z > a && number("ends", i) == 1) { eval edge(1001 + 2*i, z) }
        if (z > a) { set object i rectangle from a, graph 0 to z, graph 1 behind fillcolor rgb "#f1f2f5" fillstyle solid 1 noborder }
    }
    eval "plot NaN".(number("has_late", p) == 1 ? area("$3 + $4", "late") : "").(hollow_[p] ? "" : area("$3", "missed")).\
        formulas[p]
    if (p == 1) { unset label; eval drawn }
}
unset multiplot
