# A metric over two swept keys: a cell per setting with its value in it, a panel per variant.
#
# usage: gnuplot -c heat.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  a header, then a block per panel, two blank lines between: x, y (places 1, 2, …), value, value in words
# labels: cmin, cmax: the values of the palest and the darkest cell
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1
here = ARG0[1:strlen(ARG0)-strlen("heat.gp")]
load here."style.gp"
load here."frame.gp"
unset border
unset grid
set palette defined (0 "#eef3fa", 0.5 "#7fa3d6", 1 "#1d4480")  # one hue, even steps of grey
set cbrange [number("cmin", 1):number("cmax", 1)]
unset colorbox
set multiplot
# The numbers must lie on the cells, so only the last panel shows the texts.
do for [i = 1:items] { if (kind_[i] eq "text") { set label 5000 + i "" } }
do for [p = 1:panels] {
    eval place(p)
    if (p == panels) { do for [i = 1:items] { if (kind_[i] eq "text") { set label 5000 + i words_[i] } } }
    plot NaN, data index p using 1:2:($1-0.48):($1+0.48):($2-0.46):($2+0.46):3 with boxxyerror \
             linecolor palette fillstyle solid 1 noborder
    do for [t = 1:titles + captions] { unset label 1000 + t }
}
unset multiplot
