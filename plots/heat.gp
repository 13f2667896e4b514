# A metric over two swept keys: a cell per setting with its value in it, a panel per variant.
#
# usage: gnuplot -c heat.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:  a header, then a block per panel, two blank lines between: x, y (places 1, 2, …), value, value in words,
#        the values of the two keys
# labels: for each panel, cmin, cmax: the values of the palest and the darkest cell; or, repeated, class: the least value of a class, and
#         shade: its colour
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("heat.gp")]
load here."style.gp"
load here."frame.gp"
unset border
unset grid
set palette defined (0 "#eef3fa", 0.5 "#7fa3d6", 1 "#1d4480")  # one hue, even steps of grey
unset colorbox
classes = count("class")
shade(v) = int(number("shade", int(sum [c_ = 1:classes] (v >= number("class", c_) - 1e-9))))
set multiplot
# The numbers must lie on the cells, so only the last panel shows the texts.
eval texts(0)
do for [p = 1:panels] {
    eval place(p)
    set cbrange [number("cmin", p):number("cmax", p)]
    if (p == panels) { eval texts(1) }
    eval "plot NaN, data index p using 1:2:($1-0.48):($1+0.48):($2-0.46):($2+0.46):".\
        (classes ? "(shade($3))" : "3")." with boxxyerror fillstyle solid 1 noborder linecolor ".\
        (classes ? "rgb variable" : "palette")
    eval drawn
}
unset multiplot
