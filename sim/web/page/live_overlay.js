/* An overlay of the live page.  It marks the brokers or the core, and knows which nodes a repair has moved. */
"use strict";

/* Brokers have no overlay.  They are linked to each other, and to the clients that they serve without failures. */
function brokerLinks({ core, by }) {
    const clients = by.flatMap((from, n) => from < 0 || (core.includes(from) && core.includes(n)) ? [] : [from, n]);
    return [...clients, ...core.flatMap((a) => core.flatMap((b) => a < b ? [a, b] : []))];
}

class LiveOverlay extends Overlay {
    /* `variant` describes a run without failures. */
    constructor(box, { nodes, source }, variant, color) {
        const { at, by, hasBrokers, repairs } = variant, links = hasBrokers ? brokerLinks(variant) : variant.links;
        const names = variant.names.some(Boolean) ? variant.names.map((name, n) => name ?? `n${n}`) : null;
        super(box, { nodes, source, links, names }, by, color);

        const longestHop = Math.max(...by.map((from, n) => from < 0 ? 0 : at[n] - at[from])) || Infinity;
        Object.assign(this, { hasBrokers, repairs, longestHop, core: variant.core, parents: variant.hasSameTree ? by : null,
            offersLinks: true });
    }
    /* Says how many nodes have got the publication from a new parent or broker so far; "" if none has. */
    moves() {
        const isUsual = (n) => this.parents ? this.by[n] === this.parents[n] : this.near[n].includes(this.by[n]);
        const isNew = (n) => this.by[n] >= 0 && this.at[n] <= this.time && !isUsual(n);
        const moved = this.repairs ? this.order.filter(isNew).length : 0;
        return moved ? `${group(moved)} moved to another ${this.hasBrokers ? "broker" : "parent"}` : "";
    }
    tally(list, name) {
        super.tally(list, name);
        if (this.moves()) el(list, "li", {}, this.moves());
    }
    tell(node, lines) { super.tell(node, this.core.includes(node) ? [this.hasBrokers ? "a broker" : "in the core", ...lines] : lines); }
    /* A run records only when a copy arrives.  One that takes longer than any hop without failures has waited at its
     * sender, so its line begins later. */
    line(pen, a, b, part = 1) {
        const shown = part < 1 ? Math.min(part, 1 - (this.at[b] - this.time) / this.longestHop) : 1;
        if (shown > 0) super.line(pen, a, b, shown);
    }
    drawNodes(state, dim) {
        const { pen, px, py } = this, half = 1.3 * this.dot + 1.5;
        super.drawNodes(state, dim);
        pen.strokeStyle = this.colour.ink, pen.lineWidth = 1.5;
        for (const n of this.core) pen.strokeRect(px[n] - half, py[n] - half, 2 * half, 2 * half);
    }
}
