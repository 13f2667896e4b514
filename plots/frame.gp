# Reads where the texts and panels of a figure stand.  The scripts of all figures with axes load it after style.gp.
#
# reads: NAME.layout.tsv next to the data; tab-separated: kind, six numbers, text, the same text for TeX.
#        Lengths are in mm from the top left corner.
#   look   number of a variant or curve, from 0; width of a solid line, or 0; 1 for a line without marks; width of a
#          dashed line, or 0; text: its colours for line and name, or "-" for those of style.gp
#   block  look, hollow: how the next block of the data is drawn; looks count from 1
#   formula   look, count: the last block is a line on top of the next `count` panels
#   panel  left, top, width, height, first block, last block
#   text   x, y, anchor (0: the text starts at x, 1: its middle is there, 2: it ends there), colour, small, angle
#   line   x, y, x, y, colour
#   arrow  x, y, x, y, colour
#   mark   x, y, look; -1: a hollow circle
#   ring   x, y
#   fill   left, top, width, height, in front of the grid; text: its colour
#   xaxis, yaxis   low, high, logarithmic, the low end is 0: for the next panels, if the figure has the label `parts`
#   xtick, ytick   a value with a line of the grid
#        A colour is a look, or 0 black, -1 grey, -2 red, -3 white, -4 light grey, -5 black and dashed.
# before: if `filled_marks` or the label `hollow` exists, no look has a hollow mark
# sets:  labels and arrows for all texts, marks and lines; panels; place(p): the command that puts the plot at panel p;
#        texts(on): the command that shows or hides all texts;
#        lifted(v): where the value v is drawn; the label `zero` is the place of 0 on a logarithmic axis;
#        placed(x): the same for a swept key on the x axis, with the label `xzero`;
#        formulas[p]: ends the plot command of panel p;
#        first_[p], last_[p]; look_of[block], hollow_[block]; tint[look], dash_[look], bold_[look], dot[look],
#        dot_size[look], unmarked[look]; band_data: the data, with the bands cut to the axes if there are the labels `bands` and `clipped`
layout = data[1:strlen(data)-4].".layout.tsv"
unset logscale                                 # stats would skip values of 0
stats [*:*][*:*] layout using 0 nooutput
items = STATS_records
array kind_[items]; array words_[items]
array a_[items]; array b_[items]; array c_[items]; array d_[items]; array e_[items]; array f__[items]
array tint[items]; array name_tint[items]; array dash_[items]; array dot[items]; array dot_size[items]
array look_of[items]; array hollow_[items]; array box_[items]; array first_[items]; array last_[items]
array unmarked[items]; array bold_[items]; array axes_[items]; array x_of[items]; array y_of[items]
array formulas[items]; do for [i = 1:items] { formulas[i] = "" }
n = 0
take(t) = (n = n + 1, kind_[n] = strcol(1), a_[n] = $2, b_[n] = $3, c_[n] = $4, d_[n] = $5, e_[n] = $6, f__[n] = $7, \
           words_[n] = plain(strcol(t)), 0)
stats [*:*][*:*] layout using (take(ending eq "tex" ? 9 : 8)) nooutput

cut_bands = count("clipped") && number("bands", 1) == 1
if (cut_bands) {
    stats [*:*][*:*] data using 0 nooutput
    points = STATS_records; n = 0
    array block_[points]; array piece_[points]; array x_[points]; array low_[points]; array high_[points]
    stats [*:*][*:*] data using (n = n + 1, block_[n] = int(column(-2)), piece_[n] = column(-1), \
                                 x_[n] = $2, low_[n] = $4, high_[n] = $5, 0) nooutput
    points = n
}

paper = 1.0*number("width", 1); depth = 1.0*number("height", 1)
across(x) = x/paper
upwards(y) = (under + depth - y)/height
zero_at = 1.0001*or(number("zero", 1), 0)
lifted(v) = zero_at > 0 && v < zero_at ? zero_at : v
x_zero = 1.0001*or(number("xzero", 1), 0)
placed(x) = x == 0 ? x_zero : x
array more_shapes[4] = [8, 12, 10, 14]
array greys[6] = [ink, soft, down_ink, "#ffffff", faint, ink]
text_tint(c) = c > 0 ? name_tint[int(c)] : greys[int(1 - c)]

unset label 98; unset label 99
if (number("xlog", 1) == 1) { set logscale x }
if (number("ylog", 1) == 1) { set logscale y }
set xtics (); set ytics (); unset mxtics; unset mytics; set format xy ""
all_filled = exists("filled_marks") || count("hollow")
looks = 0; blocks = 0; panels = 0; axes = ""; xrow = 0; yrow = 0; parts = count("parts")
do for [i = 1:items] {
    if (kind_[i] eq "look") {
        k = int(a_[i]); looks = looks + 1; s = k % 12; own = words_[i] ne "-"
        tint[looks] = own ? word(words_[i], 1) : colour[k + 1]
        name_tint[looks] = own ? word(words_[i], 2) : named[k + 1]
        dash_[looks] = b_[i] > 0 ? 1 : (k + 3*(k/8)) % 8 + 1; bold_[looks] = b_[i] + d_[i]; unmarked[looks] = c_[i] == 1
        dot[looks] = s < 8 ? shape[s + 1] : more_shapes[s - 7]
        if (all_filled) { dot[looks] = dot[looks] | 1 }
        dot_size[looks] = s < 8 ? size_[s + 1] : 0.62
    }
    if (kind_[i] eq "block") {
        blocks = blocks + 1; look_of[blocks] = int(a_[i]); hollow_[blocks] = int(b_[i])
    }
    if (kind_[i] eq "formula") {
        k = int(a_[i])
        do for [p = panels + 1:panels + int(b_[i])] {
            formulas[p] = formulas[p].sprintf(", data index %d using (placed($2)):(lifted($3)) with lines ".\
                "linestyle dash_[%d] linewidth bold_[%d] linecolor rgb tint[%d]", blocks, k, k, k)
        }
    }
    if (kind_[i] eq "panel") {
        panels = panels + 1; box_[panels] = i; first_[panels] = int(e_[i]); last_[panels] = int(f__[i])
        axes_[panels] = axes
        if (cut_bands) { do for [k = first_[panels]:last_[panels]] { x_of[k] = xrow; y_of[k] = yrow } }
    }
    if (kind_[i] eq "text") {
        set label 5000 + i words_[i] at screen across(a_[i]), screen upwards(b_[i]) textcolor rgb text_tint(d_[i]) front
        if (c_[i] == 1) { set label 5000 + i center }
        if (c_[i] == 2) { set label 5000 + i right }
        if (e_[i] == 1) { set label 5000 + i font small }
        if (f__[i] != 0) { set label 5000 + i rotate by f__[i] }
    }
    if (kind_[i] eq "ring") {
        set label 5000 + i "" at screen across(a_[i]), screen upwards(b_[i]) \
            point pointtype 6 pointsize 1.6 linecolor rgb ink linewidth 0.9 front
    }
    if (kind_[i] eq "fill") {
        set object 5000 + i rectangle from screen across(a_[i]), screen upwards(b_[i]) \
            to screen across(a_[i] + c_[i]), screen upwards(b_[i] + d_[i]) behind noclip \
            fillcolor rgb words_[i] fillstyle solid 1 noborder
        if (e_[i] == 1) { set object 5000 + i front }
    }
    if (kind_[i] eq "mark") {
        k = int(c_[i])
        if (k > 0 && unmarked[k]) { continue }
        set label 5000 + i "" at screen across(a_[i]), screen upwards(b_[i]) \
            point pointtype (k > 0 ? dot[k] : 6) pointsize (k > 0 ? 0.85*dot_size[k] : 0.6) \
            linecolor rgb (k > 0 ? tint[k] : soft) front
    }
    if (kind_[i] eq "line") {
        k = int(e_[i])
        ends = sprintf("from screen %f, screen %f to screen %f, screen %f nohead %s ", \
                       across(a_[i]), upwards(b_[i]), across(c_[i]), upwards(d_[i]), k == -5 ? "front" : "back")
        eval "set arrow 5000 + i ".ends.(k > 0 ? "linestyle dash_[k] linecolor rgb tint[k]".\
            (bold_[k] > 0 ? " linewidth bold_[k]" : "") : \
            "linecolor rgb greys[1 - k] linewidth ".(k == -4 ? "0.5" : k == -5 ? "0.8 dashtype (7, 5)" : "0.8"))
    }
    if (kind_[i] eq "arrow") {
        set arrow 5000 + i from screen across(a_[i]), screen upwards(b_[i]) to screen across(c_[i]), screen upwards(d_[i]) \
            head filled size screen across(1.1), 24 fixed front linewidth 0.8 \
            linecolor rgb (e_[i] > 0 ? tint[int(e_[i])] : text_tint(e_[i]))
    }
    if (kind_[i] eq "xaxis") { axes = "; zero_at = 0"; xrow = i }
    if (kind_[i] eq "yaxis") { yrow = i }
    if (kind_[i][2:*] eq "axis") {
        s = kind_[i][1:1]
        axes = axes.sprintf("; unset logscale %s; set %srange [%.10e:%.10e]", s, s, a_[i], b_[i]).\
            (c_[i] == 1 ? "; set logscale ".s : "").sprintf("; set %stics (); unset m%stics", s, s).\
            (d_[i] == 1 ? sprintf("; zero_at = %.10e", 1.0001*a_[i]) : "")
    }
    if (kind_[i][2:*] eq "tick") { axes = axes.sprintf("; set %stics add ('' %.10e)", kind_[i][1:1], a_[i]) }
    if (kind_[i] eq "xtick") { set xtics add ("" a_[i]) }
    if (kind_[i] eq "ytick") { set ytics add ("" a_[i]) }
}

# gnuplot 5.4 distorts a band that leaves its panel in PNG.  So divide it finely, and keep each point inside.
band_data = cut_bands ? "$bands" : data
on_axis(v, r) = v < a_[r] ? a_[r] : v > b_[r] ? b_[r] : v
between(u, v, t, r) = on_axis(c_[r] == 1 && u > 0 && v > 0 ? u*(v/u)**t : u + t*(v - u), r)
inside_(j, k) = on_axis(x_[j], x_of[k]) == x_[j] && low_[j] >= a_[y_of[k]] && high_[j] <= b_[y_of[k]]
if (cut_bands) {
    set print $bands; print "header"; written = 0
    do for [i = 1:points] {
        k = block_[i]
        if (k == 0 || !known(x_[i]) || hollow_[k]) { continue }
        j = written == k && piece_[i - 1] == piece_[i] ? i - 1 : i
        if (j == i && written == k) { print "" }
        while (written < k) { written = written + 1; print ""; print ""; if (written < k) { print "NaN" } }
        cuts = j == i || (inside_(i, k) && inside_(j, k)) ? 1 : 100
        do for [m = 1:cuts] { print sprintf("-\t%.10e\t-\t%.10e\t%.10e", between(placed(x_[j]), placed(x_[i]), 1.0*m/cuts, x_of[k]), \
            between(low_[j], low_[i], 1.0*m/cuts, y_of[k]), between(high_[j], high_[i], 1.0*m/cuts, y_of[k])) }
    }
    set print
}

place(p) = (j_ = box_[p], sprintf("set lmargin at screen %f; set rmargin at screen %f; set tmargin at screen %f; ".\
    "set bmargin at screen %f", across(a_[j_]), across(a_[j_] + c_[j_]), upwards(b_[j_]), upwards(b_[j_] + d_[j_])).\
    (parts ? axes_[p] : ""))
texts(on) = "do for [i_ = 1:items] { if (kind_[i_] eq 'text') { set label 5000 + i_ ".(on ? "words_[i_]" : "''")." } }"
# Call it after each panel of a multiplot, so that nothing is drawn twice.  Texts and dashed lines stay, and lie on
# the last panel.
drawn = "do for [i_ = 1:items] { if (kind_[i_] eq 'line' && e_[i_] != -5) { unset arrow 5000 + i_ }; ".\
    "if (kind_[i_] eq 'fill') { unset object 5000 + i_ } }; unset for [i_ = 1:titles + captions] label 1000 + i_"
