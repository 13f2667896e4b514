# A panel for each metric, as curves or as rows, with their 95 % confidence intervals.
#
# usage:  gnuplot -c summary.gp DATA.tsv IMAGE.svg|pdf|png|tex
# data:   a header, then a block per curve or row of each panel, two blank lines between: name, place (x of a curve,
#         height of a row), mean, low, high, hollow.  Further columns are not drawn.
# labels: rows = 1 draws rows; curves have bands = 1
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
here = ARG0[1:strlen(ARG0)-strlen("summary.gp")]
filled_marks = 1                               # hollow marks have a meaning here
load here."style.gp"
load here."frame.gp"
rows = number("rows", 1) == 1
if (rows) { set grid noytics xtics back linetype 1 linecolor rgb rule linewidth 0.6 }
set clip two

each = ", for [b = first_[p]:last_[p]] data index b using "
own = " linecolor rgb tint[look_of[b]]"
low(v) = v < axis_start ? axis_start : v
bars = each."(low($4)):2:(lifted($5) - low($4)):(0) with vectors nohead linewidth 1.2".own
bands = ", for [b = first_[p]:last_[p]] band_data index b using (placed($2)):(low($4)):(lifted($5)) ".\
    "with filledcurves fillstyle transparent solid band*pale noborder".own
lines = each."(placed($2)):(lifted($3)) with lines linestyle dash_[look_of[b]]".own

# Later marks of curves are smaller, so that marks at the same place remain visible.  A hollow mark has a smaller
# white one on top.  A reference line has only its hollow marks.
size(b) = dot_size[look_of[b]]*(rows ? 1.15 : 1.15 - 0.25*(b - first_[p])/(last_[p] - first_[p] + 0.01))
layer(b) = inner ? "#ffffff" : tint[look_of[b]]
mean = "($6 == 0 && (inner || unmarked[look_of[b]]) ? NaN : lifted($3))"
marks = ", for [b = first_[p]:last_[p]] for [inner = 0:1] data index b using ".(rows ? mean.":2" : "(placed($2)):".mean).\
    " with points pointtype dot[look_of[b]] pointsize size(b)*(inner ? 0.5 : 1) linecolor rgb layer(b)"

set multiplot
do for [p = 1:panels] {
    eval place(p)
    axis_start = number(rows ? "xmin" : "ymin", p)
    pale = last_[p] > first_[p] + 2 ? 3.0/(last_[p] - first_[p] + 1) : 1       # many bands must not hide the curves
    eval "plot NaN".(last_[p] < first_[p] ? "" : (rows ? bars : bands.lines).marks).formulas[p]
    if (p == 1) { unset label; eval drawn }
}
unset multiplot
