/* An interactive message-sequence chart.  It leaves out idle time, replaces repeated messages by boxes, and draws
 * failures as bands.  It shows packets without data only on request. */
"use strict";
const LEAST_COLUMN = 104;       /* px; minimum distance between lifelines */
const MOST_ROWS = 150;          /* that are drawn at once; the time to place their texts grows with the square */

class Sequence {
    constructor(box) {
        this.folds = true, this.transport = false, this.zoom = 1;
        const tools = el(box, "div", { class: "row screen" });
        this.folding = this.check(tools, "Fold repeats", true,
            (on) => { this.folds = on, this.open.clear(), this.still = false; });
        this.label = this.check(tools, "", false, (on) => { this.transport = on, this.still = false; });
        this.range = el(tools, "button", { type: "button" });
        this.range.addEventListener("click", () => this.isWhole() ? this.begin() : this.look([0, Infinity]));
        const zoom = el(tools, "div", { class: "zoom" });
        for (const [sign, by, name] of [["−", 1 / 1.35, "smaller"], ["+", 1.35, "larger"]])
            el(zoom, "button", { type: "button", "aria-label": name }, sign).addEventListener("click", () => {
                this.zoom = Math.max(.6, Math.min(4, this.zoom * by)), this.draw();
            });
        this.whole = el(box, "div", { class: "whole screen", title: "drag over a part to look closer" });
        this.part = el(box, "p", { class: "small soft part" });
        const scroll = el(box, "div", { class: "scroll" });
        this.heads = el(scroll, "div", { class: "heads" }), this.body = el(scroll, "div", { class: "sequence" });
        this.key = el(box, "p", { class: "small soft" });
        this.next = el(box, "button", { type: "button", class: "next" }, "Show the next part");
        this.next.addEventListener("click", () => { this.skipped += MOST_ROWS, this.draw(), box.scrollIntoView(); });
        fitted(scroll, () => this.draw());
        this.scroll = scroll;
    }
    check(box, text, on, change) {
        const label = el(box, "label");
        const input = el(label, "input", { type: "checkbox" });
        const words = el(label, "span", {}, text);
        input.checked = on;
        input.addEventListener("change", () => { change(input.checked), this.skipped = 0, this.draw(); });
        return { input, words };
    }
    show(chart) {
        this.chart = readChart(chart);
        this.begin();
    }
    /* Shows the important part: the figure of `banyan plot`, until the user asks for something else. */
    begin() {
        this.open = new Set();
        this.folds = this.folding.input.checked = true;
        this.transport = this.label.input.checked = this.chart.rows.every((r) => r.transport || !r.arrow);
        this.look([this.chart.from, this.chart.until], !!this.chart.figure);
    }
    look([from, until], still = false) {
        Object.assign(this, { from, until, still, skipped: 0 });
        this.draw();
    }
    /* Shows what happens shortly before and after a time, unless the important part has it. */
    lookAt(time) {
        const BEFORE = 6, AFTER = 60, { rows, from, until } = this.chart;
        if (time >= from && time <= until) return this.begin();

        const shown = rows.filter((r) => this.transport || !r.transport), next = shown.filter((r) => r.t0 < time).length;
        const first = shown[Math.max(0, next - BEFORE)], last = shown[Math.min(shown.length - 1, next + AFTER)];
        this.look([Math.min(time, first.t0), Math.max(time, last.t1)]);
    }
    isWhole() { return this.from <= 0 && this.until === Infinity; }

    /* The visible part of the chart: its rows, and the columns that they use. */
    view() {
        const { chart, skipped } = this;
        const focus = chart.columns.map((_, i) => i).filter((i) => this.isWhole() || !chart.focus.length
            || chart.focus.includes(chart.columns[i].node));
        const seen = chart.rows.filter((r) => r.t1 >= this.from && r.t0 <= this.until && focus.includes(r.from) && focus.includes(r.to)
            && (this.transport || !r.transport));
        const breaks = [...chart.outages.flatMap((o) => [o.t0, o.t1]), ...chart.lines.map((l) => l.t)];
        const all = this.folds ? foldRows(seen, breaks, this.open) : seen, rows = all.slice(skipped, skipped + MOST_ROWS);
        const hasMore = all.length > skipped + MOST_ROWS;
        const from = skipped ? rows[0].t0 : this.from, until = hasMore ? Math.max(...rows.map((r) => r.t1)) : this.until;
        const inside = (r) => r.t1 >= from && r.t0 <= until;
        const used = new Set(seen.flatMap((r) => [r.from, r.to]));
        const columns = chart.columns.map((_, i) => i).filter((i) => used.has(i));
        return { rows, columns, from, until, hasMore, hidden: chart.rows.filter((r) => inside(r) && r.transport).reduce((sum, r) => sum + r.packets, 0),
            bars: chart.bars.filter((b) => used.has(b.column) && inside(b)),
                outages: chart.outages.filter((o) => used.has(o.column) && inside(o)),
            lines: chart.lines.filter((l) => l.t >= from && l.t <= until) };
    }
    draw() {
        const { chart } = this, room = this.scroll.clientWidth;
        if (!chart || !room) return;
        const view = this.view();
        this.heads.hidden = this.still, this.key.textContent = this.still ? chart.key : "";
        if (this.still) this.drawFigure(room); else this.drawRows(view, room);
        this.label.words.textContent = this.transport ? "Transport packets" : `Transport packets (${view.hidden} hidden)`;
        this.label.input.disabled = !this.transport && !view.hidden;
        this.range.textContent = this.isWhole() ? "Show the important part" : "Show all packets";
        this.next.hidden = this.still || !view.hasMore;
        this.part.textContent = this.describePart(view);
        this.drawWhole(view);
    }
    /* Long runs are recorded only around their first failure. */
    describePart({ from, until, hasMore }) {
        const { first, last } = this.chart, span = (a, b) => `from ${duration(a)} to ${duration(b)}`;
        const isPart = !this.still && (hasMore || this.skipped > 0);
        return `This page has the packets ${span(first, last)} of the run.`
            + (isPart ? ` Below are those ${span(Math.max(from, first), Math.min(until, last))}.` : "");
    }
    drawFigure(room) {
        const svg = new DOMParser().parseFromString(this.chart.figure, "image/svg+xml").documentElement;
        const { width, height } = svg.viewBox.baseVal, scale = this.zoom * Math.max(1.1, Math.min(1.5, room / width));
        for (const [name, value] of Object.entries({ width: width * scale, height: height * scale, class: "drawn" }))
            svg.setAttribute(name, value);
        this.body.style.width = "";
        this.body.replaceChildren(svg);
    }
    drawRows(view, room) {
        for (const r of view.rows) r.flat = isOvertaken(r, view);
        const last = Math.max(0, ...view.rows.map((r) => r.t1), ...view.outages.map((o) => o.t0));
        this.unit = unitOf(last);
        this.taken = [];
        this.body.replaceChildren();
        const svg = el(this.body, "svg", { role: "img", "aria-label": `${view.rows.length} steps between ${view.columns.length} nodes` });
        const label = widest(svg, [...new Set(view.rows.filter((r) => r.arrow).map((r) => r.text))], "font-size:14px;font-weight:560");
        const w = Math.max(room, 80 + Math.max(LEAST_COLUMN, Math.min(label + 40, 260)) * (view.columns.length + .5));
        this.body.style.width = this.heads.style.width = `${w}px`;
        svg.setAttribute("width", w);
        this.defs(svg);
        const x = this.placeColumns(svg, view, w), { y, ys, times, breaks, bottom } = this.placeTimes(view);
        svg.setAttribute("height", bottom + 26);
        this.drawLifelines(svg, view, { x, y, breaks, bottom });
        let before = -99;
        times.forEach((t, i) => { if (ys[i] - before >= 17) {
            this.claim(el(svg, "text", { x: 66, y: ys[i] + 4.5, "text-anchor": "end" }, this.instant(t)), true);
            before = ys[i];
        } });
        for (const l of view.lines) {
            el(svg, "line", { x1: 78, x2: w, y1: y(l.t), y2: y(l.t), stroke: "var(--down)", "stroke-width": 2,
                "stroke-dasharray": "6 4" });
            this.claim(el(svg, "text", { class: "halo bad", x: w - 4, y: y(l.t) - 6, "text-anchor": "end" }, l.text), true);
        }
        const boxes = view.rows.filter((r) => r.box).map((r) => this.drawBox(svg, r, x, y));
        this.drawOutages(svg, view, x, y);
        for (const r of view.rows) if (r.arrow && !r.box) this.drawArrow(svg, r, x, y);
        svg.append(...boxes);                                   /* put the boxes above the arrows */
        for (const r of view.rows) this.drawNotes(svg, r, r.flat ? y(r.t0) + 10 : y(r.lost ? r.t0 : r.t1), x);
        this.drawHeads(view, x);
    }
    /* Reserves the space of a text and returns true.  Returns false if it overlaps an earlier text, unless `sure` is
     * true. */
    claim(text, sure = false) {
        const { x, y, width, height } = text.getBBox();
        const touches = (t) => x < t.x + t.width && t.x < x + width && y + 3 < t.y + t.height && t.y + 3 < y + height;
        if (!sure && this.taken.some(touches)) return false;
        this.taken.push({ x, y, width, height });
        return true;
    }
    /* Places a text at y, or further down if it would touch an earlier text; returns its y. */
    settle(text, y) {
        text.setAttribute("y", y);
        for (let i = 0; i < 12 && !this.claim(text); i++) text.setAttribute("y", y += 8);
        return y;
    }
    /* Formats a time for the left margin.  All times of a chart have the same unit, so the digits are aligned. */
    instant(t) {
        const [size, name] = this.unit;
        return `${group(size === 1000 ? (t / size).toFixed(3) : +(t / size).toFixed(size === 1 ? 1 : 0))}\u00a0${name}`;
    }
    defs(svg) {
        const defs = el(svg, "defs");
        const marker = el(defs, "marker", { id: "head", viewBox: "0 0 10 10", refX: 9, refY: 5, markerWidth: 11, markerHeight: 11,
            markerUnits: "userSpaceOnUse", orient: "auto" });
        el(marker, "path", { d: "M0,1L10,5L0,9Z", fill: "var(--v0)" });
        const hatch = el(defs, "pattern", { id: "hatch", width: 7, height: 7, patternUnits: "userSpaceOnUse",
            patternTransform: "rotate(45)" });
        el(hatch, "rect", { width: 7, height: 7, fill: "var(--down)", "fill-opacity": .1 });
        el(hatch, "line", { y2: 7, stroke: "var(--down)", "stroke-width": 2.5, "stroke-opacity": .3 });
    }
    /* Returns the x positions of the lifelines.  Leaves room for notes to the left of the first lifeline and to the
     * right of the others. */
    placeColumns(svg, { rows, columns, outages }, w) {
        const notes = (column) => rows.filter((r) => r.to === column).flatMap((r) => r.notes);
        const outer = (column) => Math.max(widest(svg, notes(column), "") + 26,
            ...outages.filter((o) => o.column === column).map((o) => 60 + widest(svg, [o.what], "font-size:14px;font-weight:640")));
        const left = 78 + Math.max(46, Math.min(outer(columns[0]), w * .28));
        const right = w - Math.max(60, Math.min(outer(columns.at(-1)), w * .32));
        const gap = columns.length > 1 ? Math.min(430, (right - left) / (columns.length - 1)) : 0;
        const start = left + Math.max(0, (right - left - gap * (columns.length - 1)) / 2), x = [];
        columns.forEach((column, i) => { x[column] = start + i * gap; });
        this.gap = gap, this.first = columns[0];
        return x;
    }
    /* Sets the y positions of all times.  Short times between two events are to scale, long idle times are cut out. */
    placeTimes({ rows, outages, lines, from, until }) {
        const stops = new Set([...rows.flatMap((r) => r.flat ? [r.t0] : [r.t0, r.t1]), ...outages.flatMap((o) => [o.t0, o.t1]),
            ...lines.map((l) => l.t)]);
        const boxes = rows.filter((r) => r.box);
        const last = Math.min(until, Math.max(...rows.map((r) => r.t1), ...outages.map((o) => o.t0), ...lines.map((l) => l.t)));
        const times = [...stops].filter((t) => t >= from && t <= last
            && !boxes.some((b) => t > b.t0 && t < b.t1)).sort((a, b) => a - b);
        const transit = rows.filter((r) => r.arrow && r.t1 > r.t0).map((r) => r.t1 - r.t0).sort((a, b) => a - b);
        const unit = transit[transit.length >> 1] || 1;
        const step = 38 * this.zoom, ys = [36], breaks = [], notes = new Map();
        for (const r of rows) {
            const at = r.flat ? r.t0 : r.t1;
            notes.set(at, Math.max(notes.get(at) || 0, r.notes.length * 16));
            if (r.lost) notes.set(r.t0, Math.max(notes.get(r.t0) || 0, 28));
        }
        for (const b of boxes) {
            b.lower = rows.some((r) => r.lost && r.t0 === b.t0) ? 18 : 0;       /* below the cross of a lost message */
            notes.set(b.t0, 68 + b.lower);
        }
        for (let i = 1; i < times.length; i++) {
            const long = times[i] - times[i - 1];
            const block = boxes.some((b) => b.t0 === times[i - 1]);
            const quiet = !block && long > unit * 2.5;
            if (quiet) breaks.push(ys[i - 1] + (step + 8) / 2);
            ys.push(ys[i - 1] + Math.max(notes.get(times[i - 1]) || 0, block ? 0 : quiet ? step + 8
                : Math.max(step * .55, step * long / unit)));
        }
        const bottom = ys.at(-1) + 58;
        const y = (t) => {
            if (!times.length || t > times.at(-1)) return bottom;
            const i = times.findIndex((s) => s >= t);
            return i ? ys[i - 1] + (ys[i] - ys[i - 1]) * (t - times[i - 1]) / (times[i] - times[i - 1])
                : ys[0] - (t < times[0] ? 26 : 0);
        };
        return { y, ys, times, breaks, bottom };
    }
    drawLifelines(svg, { columns, bars, outages }, { x, y, breaks, bottom }) {
        for (const o of outages) {
            const half = Math.min(44, this.gap * .3 || 44), top = y(o.t0), end = y(o.t1);
            el(svg, "rect", { x: x[o.column] - half, y: top, width: 2 * half, height: Math.max(2, end - top), fill: "url(#hatch)" });
            for (const at of o.t1 === Infinity ? [top] : [top, end])
                el(svg, "line", { x1: x[o.column] - half, x2: x[o.column] + half, y1: at, y2: at, stroke: "var(--down)",
                    "stroke-width": 2.5 });
        }
        for (const c of columns) el(svg, "line", { x1: x[c], x2: x[c], y1: 0, y2: bottom + 10, stroke: "var(--faint)",
            "stroke-width": 1.5 });
        for (const o of outages) el(svg, "line", { x1: x[o.column], x2: x[o.column], y1: y(o.t0) + 2, y2: y(o.t1) - 2,
            stroke: "var(--paper)", "stroke-width": 3, "stroke-dasharray": "4 5" });
        for (const b of bars) {
            const top = Math.max(0, y(b.t0)), fill = b.works ? "var(--soft)" : "var(--paper)";
            el(svg, "rect", { x: x[b.column] - 6, y: top, width: 12, height: Math.max(3, y(b.t1) - top), rx: 2, fill,
                stroke: "var(--soft)", "stroke-width": 1.5 });
        }
        for (const at of breaks) {
            for (const c of columns) {
                el(svg, "path", { d: `M${x[c] - 10},${at + 1}l20,-7v6l-20,7Z`, fill: "var(--paper)" });
                el(svg, "path", { d: `M${x[c] - 10},${at + 1}l20,-7M${x[c] - 10},${at + 7}l20,-7`, stroke: "var(--faint)",
                    "stroke-width": 1.5 });
            }
            this.claim(el(svg, "text", { x: 66, y: at + 5, "text-anchor": "end", "aria-hidden": "true" }, "⋮"), true);
        }
    }
    drawNotes(svg, r, at, x) {
        const first = r.to === this.first;
        const room = first ? x[r.to] - 92 : Math.max(this.gap, this.body.clientWidth - x[r.to]) - 20;
        let y = at + 4.5;
        for (const note of r.notes) {
            const text = el(svg, "text", { class: "halo", x: x[r.to] + (first ? -14 : 14), "text-anchor": first ? "end" : "start" },
                note);
            shorten(text, room);
            y = this.settle(text, y) + 16;
        }
    }
    drawBox(svg, r, x, y) {
        const middle = (x[r.from] + x[r.to]) / 2;
        const half = Math.max(88, widest(svg, [r.head], "font-size:14px;font-weight:640") / 2 + 12, (x[r.to] - x[r.from]) / 2 - 54);
        const top = y(r.t0) + 7 + r.lower;
        const g = el(svg, "g", { class: `fold${r.bad ? " bad" : ""}`, role: "button", tabindex: 0, "aria-label": `${r.head}: show each`,
            "data-packets": r.packets });
        for (const d of [5, 0]) el(g, "rect", { x: middle - half + d, y: top + d, width: 2 * (half - d), height: 40, rx: 7 });
        el(g, "text", { class: "head", x: middle, y: top + 17, "text-anchor": "middle" }, r.head);
        el(g, "text", { x: middle, y: top + 33, "text-anchor": "middle", style: "font-size:12px" }, r.tail);
        this.claim(g, true);
        const unfold = () => { this.open.add(r.id), this.draw(); };
        g.addEventListener("click", unfold);
        g.addEventListener("keydown", (event) => { if (event.key === "Enter") unfold(); });
        return g;
    }
    drawArrow(svg, r, x, y) {
        const x0 = x[r.from];
        const way = Math.sign(x[r.to] - x0);
        const far = x[r.to] - way * 8;
        const y0 = y(r.t0);
        const y1 = r.lost ? y0 + 12 : r.flat ? y0 + 10 : y(r.t1);
        const x1 = r.lost ? x0 + (far - x0) * .62 : far;
        const g = el(svg, "g", { class: `arrow${r.lost ? " bad" : ""}`, "data-packets": r.packets });
        const line = { x1: x0 + way * 8, y1: y0, x2: x1, y2: y1 };
        const look = r.lost ? { stroke: "var(--down)", "stroke-dasharray": "5 4" } : { stroke: "var(--v0)", "marker-end": "url(#head)" };
        el(g, "line", { class: "line", ...line, ...look, "stroke-width": 2.2 });
        if (r.lost) el(g, "path", { d: `M${x1 - 6},${y1 - 6}l12,12m0,-12l-12,12`, stroke: "var(--down)", "stroke-width": 3.4 });
        this.labelArrow(g, r, { x0, y0, x1, y1 });
        el(g, "line", { class: "hit", ...line });
        const end = r.lost ? `lost on the way to ${this.nameOf(r.to)}` : `arrives after ${duration(r.t1 - r.t0)}`;
        const about = [`sent at ${this.instant(r.t0)} by ${this.nameOf(r.from)}`, end, ...r.notes];
        g.addEventListener("pointermove", (event) => tip.show(event.clientX, event.clientY, r.text, about));
        g.addEventListener("pointerleave", tip.hide);
    }
    /* Places the label at one end of the arrow or in its middle.  If there is no room, only the tooltip shows it. */
    labelArrow(g, r, { x0, y0, x1, y1 }) {
        const long = Math.abs(x1 - x0);
        const way = Math.sign(x1 - x0);
        const near = Math.min(.5, this.gap / 2 / long);
        const slope = (y1 - y0) / long;
        const text = el(g, "text", { class: "halo", "text-anchor": "middle" }, r.text);
        shorten(text, Math.max(this.gap, Math.min(long, this.gap * 1.5)) - 20);
        for (const part of r.lost ? [.5] : [1 - near, near, .5]) {
            text.setAttribute("x", x0 + way * long * part);
            text.setAttribute("y", y0 + slope * long * part - 6 - Math.abs(slope) * text.getComputedTextLength() / 2);
            if (this.claim(text)) return;
        }
        text.remove();
    }
    drawOutages(svg, { outages }, x, y) {
        for (const o of outages) {
            const first = o.column === this.first;
            const place = { x: x[o.column] + (first ? -52 : 52), "text-anchor": first ? "end" : "start" };
            const what = el(svg, "text", { class: "halo bad", ...place }, o.what);
            const long = o.t1 === Infinity ? "until the end" : `for ${duration(o.t1 - o.t0)}`;
            this.settle(what, y(o.t0) + 5);
            this.settle(el(svg, "text", { class: "halo", ...place }, long), +what.getAttribute("y") + 16);
        }
    }
    nameOf(column) {
        const { number, names } = this.chart.columns[column];
        return names.length ? names.join(", ") : `node ${number}`;
    }
    drawHeads({ columns }, x) {
        this.heads.replaceChildren();
        for (const c of columns) {
            const head = el(this.heads, "div", { style: `left:${x[c]}px;max-width:${Math.max(LEAST_COLUMN, this.gap) - 8}px`,
                title: this.nameOf(c) });
            el(head, "b", {}, this.nameOf(c)), el(head, "span", {}, `node ${this.chart.columns[c].number}`);
        }
    }
    /* Draws all packets to scale: a short line for each packet, a band for each failure.  Users can drag to select a
     * time span. */
    drawWhole(view) {
        const box = this.whole;
        const { rows, outages } = this.chart;
        const w = box.clientWidth;
        const end = 1.02 * Math.max(1e-6, ...rows.map((r) => r.t1));
        const x = linear(0, end, 0, w);
        if (!w) return;
        box.replaceChildren();
        const svg = el(box, "svg", { width: w, height: 62, "aria-hidden": "true" }), [size, unit] = unitOf(end);
        el(svg, "rect", { x: x(this.chart.first), width: w - x(this.chart.first), height: 40, fill: "var(--panel)", rx: 6 });
        for (const o of outages) el(svg, "rect", { x: x(o.t0), width: Math.max(3, x(Math.min(end, o.t1)) - x(o.t0)), height: 40,
            fill: "var(--down)", "fill-opacity": .18 });
        for (const lost of [false, true]) {
            const tick = lost ? "22v14" : "8v12", own = rows.filter((r) => r.arrow && r.lost === lost);
            const d = own.map((r) => `M${x(r.t0).toFixed(1)},${tick}`).join("");
            el(svg, "path", { d, stroke: `var(--${lost ? "down" : "v0"})`, "stroke-width": 1.5 });
        }
        for (const t of ticks(0, end / size, Math.max(3, w / 130))) {
            const at = x(t * size), anchor = !t ? "start" : at > w - 30 ? "end" : "middle";
            el(svg, "text", { x: at, y: 56, "text-anchor": anchor, style: "font-size:12px" }, `${group(t)}\u00a0${unit}`);
        }
        if (view.from > 0 || view.until < Infinity) {
            const from = x(Math.max(this.chart.first, view.from)), until = x(Math.min(end, view.until));
            el(svg, "rect", { x: from, width: Math.max(2, until - from), y: 1, height: 38, rx: 4, fill: "none", stroke: "var(--ink)",
                "stroke-width": 2 });
        }
        this.drag(svg, x, end);
    }
    drag(svg, x, end) {
        const box = this.whole;
        const at = (event) => Math.max(0, Math.min(end, x.invert(event.clientX - box.getBoundingClientRect().left)));
        box.onpointerdown = (event) => {
            const a = at(event);
            const pick = el(svg, "rect", { y: 1, height: 38, rx: 4, fill: "var(--ink)", "fill-opacity": .12, stroke: "var(--ink)" });
            box.setPointerCapture(event.pointerId);
            box.onpointermove = (e) => {
                pick.setAttribute("x", x(Math.min(a, at(e))));
                pick.setAttribute("width", Math.abs(x(at(e)) - x(a)));
            };
            box.onpointerup = (e) => {
                const part = [Math.min(a, at(e)), Math.max(a, at(e))];
                const any = this.chart.rows.some((r) => r.t1 >= part[0] && r.t0 <= part[1]);
                box.onpointermove = box.onpointerup = null;
                if (x(part[1]) - x(part[0]) > 5 && any) this.look(part); else this.draw();
            };
        };
    }
}
