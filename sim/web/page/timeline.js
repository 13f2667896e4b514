/* Shows how many nodes a publication has reached over time, as curves with a slider.  At a `speed` of 1, the replay
 * takes `seconds`, whatever the real duration was. */
"use strict";
const EMPTY_AXIS_MS = 500;      /* the length of the axis while no node has been reached */
class Timeline {
    /* spec.seconds: duration of the replay; spec.go(time, is_end): called whenever the time changes.
     * spec.steered(), if given, is called after the replay has started, stopped or jumped. */
    constructor(box, button, spec) {
        Object.assign(this, { box, button, spec, end: EMPTY_AXIS_MS, time: EMPTY_AXIS_MS, playing: 0, speed: 1, curves: [] });
        this.plot = el(box, "div", { class: "plot" });
        this.input = el(box, "input", { type: "range", min: 0, max: 1000, step: "any", value: 1000,
            "aria-label": "time since the publication" });
        this.input.addEventListener("input", () => this.seek(this.input.value / 1000 * this.end));
        this.input.addEventListener("keydown", (event) => {
            const step = { ArrowLeft: -10, ArrowDown: -10, ArrowRight: 10, ArrowUp: 10, PageDown: -50, PageUp: 50 }[event.key];
            if (step) event.preventDefault(), this.seek(this.time + step * this.end / 500);
        });
        button.addEventListener("click", () => this.toggle());
        fitted(this.plot, () => this.draw());
        this.label();
    }
    /* A curve is { name, color, times, of }. `times` says when each node was reached, in ascending order.  `of` is the
     * number of nodes that could be reached.  `end` is in ms. */
    set(curves, end) {
        Object.assign(this, { curves, end });
        this.draw();
    }
    draw() {
        const w = this.plot.clientWidth, h = this.plot.clientHeight, base = h - 22;
        if (!w) return;
        this.plot.replaceChildren();
        const svg = el(this.plot, "svg", { width: w, height: h, "aria-hidden": "true" });
        const x = this.x = linear(0, this.end, 0, w);
        const y = linear(0, 1, base, 6);
        const [size, unit] = unitOf(this.end);
        for (const v of ticks(0, this.end / size, Math.max(3, w / 90))) {
            const at = x(v * size);
            el(svg, "line", { x1: at, x2: at, y1: base, y2: base + 5, stroke: "var(--faint)" });
            const text = el(svg, "text", { x: at, y: h - 3, "text-anchor": v ? "middle" : "start", style: "font-size:12px" }, v
                ? group(v) : `0 ${unit}`);
            if (at + text.getComputedTextLength() / 2 > w) {
                text.setAttribute("text-anchor", "end");
                text.setAttribute("x", w);
            }
        }
        el(svg, "line", { x1: 0, x2: w, y1: base, y2: base, stroke: "var(--faint)" });
        for (const { color, times, of } of this.curves) {
            const every = Math.ceil(times.length / 300), g = el(svg, "g", { class: `v${color}` });
            let d = `M0,${base}`;
            times.forEach((t, k) => {
                if (k % every === 0 || k === times.length - 1) d += `L${x(t).toFixed(1)},${y((k + 1) / of).toFixed(1)}`;
            });
            d += `H${w}`;
            el(g, "path", { d: `${d}V${base}H0Z`, fill: "var(--c)", "fill-opacity": .1 });
            el(g, "path", { d, fill: "none", stroke: "var(--c)", "stroke-width": 2, "stroke-dasharray": dash(color) });
        }
        if (this.curves.length > 1) this.drawNames(svg, w, y);
        this.needle = el(svg, "line", { y1: 0, y2: base, stroke: "var(--ink)", "stroke-width": 1.5 });
        this.move();
    }
    /* Writes each name below the right end of its curve.  Names that would overlap share a line, which wraps.  One that
     * finds no room is left out. */
    drawNames(svg, w, y) {
        const LINE = 14, style = "font-size:12px;font-weight:640;fill:var(--t)";
        let edge = w - 14, line = -99;
        for (const curve of [...this.curves].sort((a, b) => b.times.length / b.of - a.times.length / a.of)) {
            const top = Math.min(y(curve.times.length / curve.of) + 15, y(0) - 5), width = widest(svg, [curve.name], style);
            if (top - line >= LINE || width > edge) edge = w - 14, line = Math.max(top, line + LINE);
            if (line > y(0) || width > edge) continue;

            el(svg, "text", { class: `halo v${curve.color}`, x: edge, y: line, "text-anchor": "end", style }, curve.name);
            edge -= width + 12;
        }
    }
    move() {
        if (this.needle) for (const k of ["x1", "x2"]) this.needle.setAttribute(k, this.x(Math.min(this.time, this.end)));
        this.input.value = this.time / this.end * 1000;
        this.input.setAttribute("aria-valuetext", duration(this.time));
    }
    go(time) {
        this.time = Math.max(0, Math.min(this.end, time));
        this.move();
        this.spec.go(this.time, this.time >= this.end);
    }
    seek(time) { this.pause(), this.go(time), this.spec.steered?.(); }
    toggle() {
        if (this.playing) this.pause(); else this.play();
        this.spec.steered?.();
    }
    /* Returns the time that is shown `seconds` after `time`. */
    after(time, seconds) { return time + seconds * this.speed * this.end / this.spec.seconds; }
    /* Follows the clock and not the frames, which a hidden window does not get. */
    play() {
        if (this.time >= this.end) this.time = 0;
        let before = performance.now();
        const frame = () => {
            const now = performance.now(), time = this.after(this.time, (now - before) / 1000);
            if (time >= this.end) return this.seek(time);
            before = now, this.playing = requestAnimationFrame(frame);
            this.go(time);
        };
        this.playing = requestAnimationFrame(frame);
        this.label();
    }
    pause() {
        cancelAnimationFrame(this.playing);
        this.playing = 0;
        this.label();
    }
    label() {
        this.button.replaceChildren();
        const icon = el(this.button, "svg", { width: 11, height: 12, "aria-hidden": "true" });
        el(icon, "path", { d: this.playing ? "M0,0h4v12h-4ZM7,0h4v12h-4Z" : "M0,0L11,6L0,12Z", fill: "currentColor" });
        this.button.append(this.playing ? "Pause" : "Watch it spread");
    }
}
