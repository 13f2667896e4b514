// SPDX-License-Identifier: GPL-3.0-or-later
// Runs in the page: lists texts that are outside the window, cut off, or printed over each other.
"use strict";
const found = [], root = document.scrollingElement, name = (e) => `"${e.textContent.trim().slice(0, 40)}"`;
const shown = (e) => e.checkVisibility({ visibilityProperty: true }) && e.textContent.trim();
if (root.scrollWidth > innerWidth) found.push(`the page is ${root.scrollWidth} px wide`);

/* The letters themselves, not the box around them. */
function boxOf(e) {
    const range = document.createRange();
    range.selectNodeContents(e);
    return e.ownerSVGElement ? e.getBoundingClientRect() : range.getBoundingClientRect();
}
const inScroller = (e) => e.closest("table, pre") || e.closest(".scroll")?.scrollWidth > e.closest(".scroll")?.clientWidth;
for (const e of document.querySelectorAll("h1, h2, h3, p, li, dt, dd, label, button, output, summary span, svg text")) {
    if (!shown(e) || inScroller(e)) continue;
    const box = boxOf(e);
    if (box.left < -1 || box.right > innerWidth + 1) found.push(`${name(e)} is outside the window: ${box.left} to ${box.right}`);
}
for (const e of document.querySelectorAll("button, h3, .heads b"))
    if (shown(e) && e.scrollWidth > e.clientWidth + 1 && getComputedStyle(e).overflow === "visible") found.push(`${name(e)} is wider than its element`);

for (const e of document.querySelectorAll("figure[id]"))
    if (shown(e) && e.scrollHeight > e.clientHeight + 8) found.push(`${e.id} extends over what follows it`);

/* Labels of one figure.  Two pixels of a box are the space above small letters. */
for (const figure of document.querySelectorAll("svg, #axis")) {
    const texts = [...figure.querySelectorAll("text, span")].filter(shown).map((e) => [e, boxOf(e)]);
    for (const [i, [a, p]] of texts.entries())
        for (const [b, q] of texts.slice(i + 1)) {
            const across = Math.min(p.right, q.right) - Math.max(p.left, q.left), down = Math.min(p.bottom, q.bottom) - Math.max(p.top, q.top);
            if (across > 1 && down > 4) found.push(`${name(a)} and ${name(b)} overlap by ${across.toFixed(0)} x ${down.toFixed(0)} px`);
        }
}

/* No curve crosses the value of the chosen setting. */
for (const label of [...document.querySelectorAll("svg text.value")].filter(shown)) {
    const box = label.getBBox(), space = box.height / 5;
    for (const curve of label.ownerSVGElement.querySelectorAll("path[stroke-linejoin]"))
        for (let along = 0; along < curve.getTotalLength(); along += 4) {
            const { x, y } = curve.getPointAtLength(along);
            if (x < box.x || x > box.x + box.width || y < box.y + space || y > box.y + box.height - space) continue;
            found.push(`${name(label)} lies on a curve`);
            break;
        }
}
return found;
