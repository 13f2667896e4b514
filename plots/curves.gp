# Draws curves in the panels that frame.gp has read.
#
# data:   a header, then a block per curve, two blank lines between: curve, x, mean, low, high, panel.  One blank line
#         interrupts a curve.  Further columns have the numbers of the answer, and are not drawn.
# labels: marked = 1 marks the points; bands = 1 fills from low to high; steps = 1 draws a histogram, 2 a curve in steps
#         block, from, until, ends (repeated): a failure in the panel that begins with this block; ends is 0 if it lasts
#         beyond the axis
#         hollow: the column of the data that is 1 where a point has a hollow mark
# before: `others`: draw the curves of the other panels in grey; the only curve of a panel is then solid
if (!exists("others")) { others = 0 }
steps = number("steps", 1); marked = number("marked", 1) == 1; bands = number("bands", 1) == 1
line_ = "with ".(steps == 1 ? "steps" : "lines")
# gnuplot 5 restarts the dashes at each step of a curve "with steps".  So draw one line through the corners of the
# steps that are wide enough to be seen.
xlog = number("xlog", 1) == 1
is_wide(u, v) = xlog ? log(1.0*v/u) > 0.012*log(1.0*xmax/xmin) : v - u > 0.012*(xmax - xmin)
line_data = steps == 2 ? "$stairs" : data
if (steps == 2) {
    stats [*:*][*:*] data using 0 nooutput
    array step_block[STATS_records]; array step_x[STATS_records]; array step_y[STATS_records]; n = 0
    stats [*:*][*:*] data using (n = n + 1, step_block[n] = int(column(-2)), step_x[n] = $2, step_y[n] = $3, 0) nooutput
    set print $stairs; print "header"; written = 0
    do for [i = 1:n] {
        if (step_block[i] == 0 || !known(step_x[i])) { continue }
        if (written == step_block[i] && is_wide(step_x[i - 1], step_x[i])) {
            print sprintf("-\t%.10e\t%.10e", step_x[i], step_y[i - 1])
        }
        while (written < step_block[i]) { written = written + 1; print ""; print ""; if (written < step_block[i]) { print "NaN" } }
        print sprintf("-\t%.10e\t%.10e", step_x[i], step_y[i])
    }
    set print
}
# A hollow block has no point.  Block number b of the others is block at_[b] of the data.
array at_[blocks + 1]; full = 0
do for [b = 1:blocks] { if (!hollow_[b]) { full = full + 1; at_[full] = b } }
upto(last) = int(sum [k_ = 1:blocks] (k_ <= last && !hollow_[k_]))
pen(b) = look_of[at_[b]]
# Marks have a white edge, and later ones are smaller, so that marks at the same place remain visible.
shrink(b, p) = (panels > 1 ? 0.85 : 1)*(last_[p] > first_[p] + 1 ? 1.2 - 0.35*(at_[b] - first_[p])/(last_[p] - first_[p]) : 1)
mark_at = "(placed($2)):(unmarked[pen(b)] ? NaN : lifted($3))"
hollow = count("hollow") ? int(number("hollow", 1)) : 0
hollow_at = "(placed($2)):(column(hollow) == 1 ? lifted($3) : NaN)"
spans = count("from"); array span_block[spans + 1]
do for [i = 1:spans] { span_block[i] = number("block", i) }
set clip two
set multiplot
do for [p = 1:panels] {
    eval place(p)
    do for [i = 1:spans] {
        unset object i; unset arrow 1000 + 2*i; unset arrow 1001 + 2*i
        if (span_block[i] != first_[p]) { continue }
        a = number("from", i); z = number("until", i)
        if (z > a) {
            set object i rectangle from a, graph 0 to z, graph 1 behind \
                fillcolor rgb down fillstyle transparent solid 0.10 noborder
        }
        if (z > a && number("ends", i) == 1) {
            set arrow 1001 + 2*i from z, graph 0 to z, graph 1 nohead linecolor rgb down linewidth 1
        }
        set arrow 1000 + 2*i from a, graph 0 to a, graph 1 nohead linecolor rgb down linewidth 1
    }
    lowest = upto(first_[p] - 1) + 1; highest = upto(last_[p])
    each = "for [b = lowest:highest] data index at_[b] using "
    pale = last_[p] > first_[p] + 2 ? 3.0/(last_[p] - first_[p] + 1) : 1       # many bands must not hide the curves
    command = "plot NaN"
    if (others && full) { command = command.", for [b = 1:full] line_data index at_[b] using (placed($2)):(lifted($3)) ".line_.\
        " linecolor rgb faint linewidth 0.6" }
    empty = command
    if (bands) { command = command.", for [b = lowest:highest] band_data index at_[b] using ".\
        "(placed($2)):(lifted($4)):(lifted($5)) with filledcurves ".\
        "linecolor rgb tint[pen(b)] fillstyle transparent solid band*pale noborder" }
    if (steps == 1) { command = command.", ".each."(placed($2)):(lifted($3)) with fillsteps linecolor rgb tint[pen(b)] ".\
        "fillstyle solid 0.35 noborder" }
    if (steps == 1) { command = command.", for [b = lowest:highest] data index at_[b] every ::0::0 using (placed($2)):(lifted($3)) ".\
        "with impulses linewidth 1 linecolor rgb tint[pen(b)]" }       # the left edge of the first bar
    command = command.", for [b = lowest:highest] line_data index at_[b] using (placed($2)):(lifted($3)) ".line_.\
        (steps == 1 ? " linewidth 1" : (others ? " linestyle 1" : " linestyle dash_[pen(b)]").\
        (lowest <= highest && bold_[pen(lowest)] > 0 ? " linewidth bold_[pen(b)]" : ""))." linecolor rgb tint[pen(b)]"
    if (marked) { command = command.", ".each.mark_at." with points pointtype 7 linecolor rgb '#ffffff' ".\
        "pointsize shrink(b, p)*dot_size[pen(b)] + 0.15, ".each.mark_at." with points ".\
        "pointtype dot[pen(b)] pointsize shrink(b, p)*dot_size[pen(b)] linecolor rgb tint[pen(b)]" }
    if (hollow) { command = command.", for [b = lowest:highest] for [inner = 0:1] data index at_[b] using ".hollow_at.\
        " with points pointtype dot[pen(b)] pointsize shrink(b, p)*dot_size[pen(b)]*(inner ? 0.6 : 1.15) ".\
        "linecolor rgb (inner ? '#ffffff' : tint[pen(b)])" }
    eval (lowest <= highest ? command : empty).formulas[p]
    if (p == 1) { unset label; eval drawn }
}
unset multiplot
