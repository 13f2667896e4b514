/* Functions that all pages of Banyan use: elements, scales, numbers, marks, the tooltip. */
"use strict";
const $ = (selector, of = document) => of.querySelector(selector);
const SVG = "http://www.w3.org/2000/svg";

/* Adds an element at the end of `parent`.  Its text is never interpreted as HTML. */
function el(parent, name, attributes = {}, text) {
    const svg = name === "svg" || (parent && parent.namespaceURI === SVG);
    const made = svg ? document.createElementNS(SVG, name) : document.createElement(name);
    for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
    if (text !== undefined) made.textContent = text;
    if (parent) parent.append(made);
    return made;
}

/* Returns the width that the widest of these texts would have in an SVG. */
function widest(svg, texts, style) {
    const probe = el(svg, "text", { style });
    const most = Math.max(0, ...texts.map((text) => { probe.textContent = text; return probe.getComputedTextLength(); }));
    probe.remove();
    return most;
}

/* Shortens the text of an element until it is at most `room` px wide.  Its tooltip has the whole text. */
function shorten(text, room) {
    const whole = text.textContent, isSvg = text.namespaceURI === SVG, width = () => isSvg ? text.getComputedTextLength() : text.offsetWidth;
    for (let n = whole.length - 1; n > 1 && width() > room; n--) text.textContent = `${whole.slice(0, n).trimEnd()}…`;
    if (text.textContent === whole) return;
    if (isSvg) el(text, "title", {}, whole); else text.title = whole;
}

/* Like shorten(), but first reduces the font from `size` px, as far as it stays legible. */
function squeeze(text, size, room) {
    const length = text.getComputedTextLength();
    if (length > room) text.style.fontSize = `${Math.max(9, Math.floor(10 * size * room / length) / 10 - .1)}px`;
    shorten(text, room);
}

/* ---- scales and numbers ---- */

function linear(d0, d1, r0, r1) {
    const scale = (x) => d1 === d0 ? (r0 + r1) / 2 : r0 + (x - d0) / (d1 - d0) * (r1 - r0);
    scale.invert = (y) => d0 + (y - r0) / (r1 - r0) * (d1 - d0);
    return scale;
}

/* Returns round numbers from `low` to `high`.  `about` is their approximate count. */
function ticks(low, high, about) {
    if (!(high > low)) return [low];
    const raw = (high - low) / about, power = 10 ** Math.floor(Math.log10(raw)), found = [];
    const step = [1, 2, 2.5, 5, 10].find((s) => s * power >= raw * .999) * power;
    for (let i = Math.ceil(low / step - 1e-9); i * step <= high + step * 1e-9; i++) found.push(+(i * step).toPrecision(12));
    return found;
}

/* Formats 12345 as "12,345". */
const group = (number) => {
    const [whole, part] = `${number}`.split(".");
    return whole.replace(/\B(?=(\d{3})+(?!\d))/g, ",") + (part ? `.${part}` : "");
};

const counted = (count, one, many) => `${group(count)} ${count === 1 ? one : many}`;

/* The unit in which times up to `most` ms are easy to read: [its size in ms, its name]. */
const unitOf = (most) => most >= 600e3 ? [60e3, "min"] : most >= 5000 ? [1000, "s"] : most >= 2 || !most ? [1, "ms"] : [1e-3, "µs"];

/* A time with three digits: "212 ms", "3.13 s", "10 min 13 s". */
function duration(ms) {
    const seconds = Math.round(ms / 1000);
    if (seconds >= 120) return `${Math.floor(seconds / 60)}\u00a0min ${seconds % 60}\u00a0s`;
    const [size, name] = ms >= 1000 ? [1000, "s"] : ms >= 1 || !ms ? [1, "ms"] : [1e-3, "µs"];
    return `${+(ms / size).toPrecision(3)}\u00a0${name}`;
}

/* ---- marks ---- */

/* Variants differ not only in colour: each has its own dashes for lines and its own shape for points. */
const DASHES = ["none", "9 4", "2.5 4", "12 3 2 3", "5 2.5", "16 4", "12 3 2 3 2 3", "1.5 2.5"];
const SHAPES = [
    (r) => `M${-r},0a${r},${r} 0 1 0 ${2 * r},0a${r},${r} 0 1 0 ${-2 * r},0Z`,
    (r) => `M${-r * .9},${-r * .9}h${r * 1.8}v${r * 1.8}h${-r * 1.8}Z`,
    (r) => `M0,${-r * 1.2}L${r * 1.15},${r * .85}H${-r * 1.15}Z`,
    (r) => `M0,${-r * 1.3}L${r * 1.3},0L0,${r * 1.3}L${-r * 1.3},0Z`,
    (r) => `M0,${r * 1.2}L${r * 1.15},${-r * .85}H${-r * 1.15}Z`,
];
const dash = (i) => DASHES[(i + 3 * (i >> 3)) % DASHES.length];
const shape = (i, r) => SHAPES[i % SHAPES.length](r);

const WAITING_OPACITY = .3;

/* Draws the symbol for the state of a node.  Disc: reached; ring: cut off; cross: down; pale disc: waiting;
 * small dot: not a member. */
function mark(parent, fate, color) {
    const svg = el(parent, "svg", { width: 11, height: 11, viewBox: "-5.5 -5.5 11 11", class: color || fate, "aria-hidden": "true" });
    if (fate === "down") el(svg, "path", { d: "M-4,-4L4,4M4,-4L-4,4", stroke: "var(--c)", "stroke-width": 2.6 });
    else if (fate === "cut") el(svg, "circle", { r: 3.9, fill: "none", stroke: "var(--c)", "stroke-width": 2.4 });
    else if (fate === "aside") el(svg, "circle", { r: 2, fill: "var(--faint)" });
    else el(svg, "circle", { r: 5, fill: "var(--c)", "fill-opacity": fate === "wait" ? WAITING_OPACITY : 1 });
    return svg;
}

/* ---- the tooltip ---- */

const tip = {
    /* side: -1 places the tooltip above the point, 1 below it, 0 next to it. */
    show(x, y, title, lines, side = 0) {
        const box = $("#tip") || el(document.body, "div", { id: "tip", role: "status" });
        box.replaceChildren();
        el(box, "b", {}, title);
        for (const line of lines) el(box, "div", {}, line);
        const w = box.offsetWidth, h = box.offsetHeight, beside = x + 16 + w > innerWidth - 8 ? x - 16 - w : x + 16;
        const left = side ? x - w / 2 : beside, top = side ? (side < 0 ? y - h - 18 : y + 18) : y - h / 2;
        box.style.left = `${Math.max(8, Math.min(left, innerWidth - w - 8))}px`;
        box.style.top = `${Math.max(8, Math.min(top, innerHeight - h - 8))}px`;
        box.style.visibility = "visible";
    },
    isShown: () => $("#tip")?.style.visibility === "visible",
    hide() {
        const box = $("#tip");
        if (box) box.style.visibility = "hidden";
    },
};

/* The tooltip has a fixed place in the window, and a finger never leaves what it has touched. */
for (const type of ["scroll", "pointerdown"]) addEventListener(type, tip.hide, { capture: true, passive: true });

/* Calls `draw` now, and again whenever the size of the box changes. */
function fitted(box, draw) {
    let width = 0, height = 0;
    new ResizeObserver(() => {
        if (box.clientWidth === width && box.clientHeight === height) return;
        width = box.clientWidth, height = box.clientHeight;
        if (width) draw();
    }).observe(box);
}
