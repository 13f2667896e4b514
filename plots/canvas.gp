# A finished drawing, an overlay or a sequence chart, in the formats that are not SVG.
#
# usage: gnuplot -c canvas.gp DATA.tsv IMAGE.pdf|png|tex [COLUMNS]
# data:  a header or the values shown, then a block per layer, two blank lines between; the lowest layer first; lengths in px, 1/96 inch
#        lines   x, y, dx, dy
#        shapes  x, y of each corner; a blank line between shapes
#        discs   x, y, radius
#        texts   x, y of the middle of the line, text, the same for TeX
# labels: zoom: px of the drawing are enlarged by this factor;
#        layer: repeated, how a block is drawn: "KIND STROKE FILL WIDTH DASHED", or "texts COLOUR SIZE BOLD ANCHOR"
#        (ANCHOR: 0 the text starts at x, 1 its middle is there, 2 it ends there)
data = ARG1; image = ARG2; columns = ARGC > 2 ? int(ARG3) : 1; has_columns = ARGC > 2
load ARG0[1:strlen(ARG0)-strlen("canvas.gp")]."style.gp"
unset border; unset tics; unset grid; unset label
set lmargin at screen 0; set rmargin at screen 1; set tmargin at screen 1; set bmargin at screen 0
edge = number("width", 1)*96/25.4/number("zoom", 1)
set xrange [0:edge]
set yrange [height*96/25.4/number("zoom", 1):0]
written(s) = swap(plain(s), "\\", "\\\\")      # texts of a plot obey escapes
inside(x) = x < 0.1 ? 0.1 : x > edge - 0.1 ? edge - 0.1 : x     # gnuplot 5.4.1 drops a text that is on the edge
unused = "0xff000000"
in_words = ending eq "tex" ? 4 : 3             # column of the text
set multiplot
do for [i = 1:count("layer")] {
    l = wording("layer", i); kind = word(l, 1); stroke = word(l, 2); fill = word(l, 3)
    if (kind eq "texts") {
        face = ending eq "tex" ? ",".fill : "Arial".(word(l, 4) eq "1" ? ":Bold," : ",").fill
        anchor = int(word(l, 5))
        if (anchor == 0) { plot data index i using (inside(column(1))):2:(written(strcol(in_words))) \
            with labels left font face textcolor rgb stroke }
        if (anchor == 1) { plot data index i using (inside(column(1))):2:(written(strcol(in_words))) \
            with labels center font face textcolor rgb stroke }
        if (anchor == 2) { plot data index i using (inside(column(1))):2:(written(strcol(in_words))) \
            with labels right font face textcolor rgb stroke }
    } else {
        has_edge = stroke ne "none"; has_area = fill ne "none"; wide = real(word(l, 4))
        set style line 20 linecolor rgb (has_edge ? stroke : unused) linewidth wide dashtype solid
        if (word(l, 5) eq "1") { set style line 20 dashtype (5, 4) }
        if (kind eq "lines") { plot data index i using 1:2:3:4 with vectors nohead linestyle 20 }
        if (kind eq "shapes" && has_area) { plot data index i using 1:2 \
            with filledcurves closed linecolor rgb fill fillstyle solid 1 noborder }
        if (kind eq "shapes" && has_edge) { plot data index i using 1:2 with lines linestyle 20 }
        if (kind eq "discs" && has_area) { plot data index i using 1:2:3 \
            with circles linecolor rgb fill fillstyle solid 1 noborder }
        if (kind eq "discs" && has_edge) { plot data index i using 1:2:3 \
            with circles linestyle 20 fillstyle empty border }
    }
}
unset multiplot
