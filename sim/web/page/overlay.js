/* Draws an overlay on a canvas.  Every node has the same area, the source is in the middle, and nodes that receive the
 * publication later are further away from it. */
"use strict";

const FEW = 30;                 /* maximum number of nodes whose names are written next to them */
const REACH = 7;                /* px; so far from a node or link, the pointer still selects it */

/* Builds a tree with the source as its root, and returns the depth and the children of each node.  The edges are the
 * paths of the publication if it reached every node or if there are no links.  Otherwise they are overlay links. */
function hierarchy({ nodes, links, source }, by) {
    const near = Array.from({ length: nodes }, () => []), heirs = Array.from({ length: nodes }, () => []);
    for (let i = 0; i < links.length; i += 2) near[links[i]].push(links[i + 1]), near[links[i + 1]].push(links[i]);
    if (by) by.forEach((from, n) => { if (from >= 0) heirs[from].push(n); });
    const spread = by && (!links.length || by.every((from, n) => from >= 0 || n === source));
    const depth = new Int32Array(nodes).fill(-1), kids = Array.from({ length: nodes }, () => []), queue = [source];
    depth[source] = 0;
    for (let k = 0; k < queue.length; k++)
        for (const n of (spread ? heirs : near)[queue[k]])
            if (depth[n] < 0) depth[n] = depth[queue[k]] + 1, kids[queue[k]].push(n), queue.push(n);
    return { near, depth, kids, queue };
}

/* Returns the angle of each node around the source, from 0 to 1 (a full turn).  Each subtree gets a sector, which is
 * divided among its leaves. */
function turns(kids, source, leaves) {
    const turn = new Float64Array(kids.length), next = new Int32Array(kids.length), stack = [source];
    let leaf = 0;
    while (stack.length) {                                      /* depth first; no recursion, because chains are deep */
        const n = stack[stack.length - 1], mine = kids[n];
        if (next[n] < mine.length) { stack.push(mine[next[n]++]); continue; }
        turn[n] = mine.length ? (turn[mine[0]] + turn[mine[mine.length - 1]]) / 2 : (leaf++ + .5) / leaves;
        stack.pop();
    }
    return turn;
}

/* Returns the radius and the angle of each position in a ring.  A wide ring consists of several circles; outer circles
 * have more positions. */
function rows(r0, r1, count, nodes) {
    const many = Math.max(1, Math.round((r1 - r0) / Math.sqrt(Math.PI / nodes)));
    const at = Array.from({ length: many }, (_, k) => r0 + (r1 - r0) * (k + .5) / many);
    const total = at.reduce((sum, r) => sum + r, 0), filled = at.map(() => 0);
    const seats = Array.from({ length: count }, (_, i) => {
        let row = 0;
        for (let k = 1; k < many; k++) if ((i + 1) * at[k] / total - filled[k] > (i + 1) * at[row] / total - filled[row]) row = k;
        return [row, filled[row]++];
    });
    return seats.map(([row, k]) => [at[row], (k + .5) / filled[row]]);
}

/* Makes a long chain wind around the source, because it would otherwise be a straight line. */
function wind(rings, turn) {
    let twist = 0, inside = 1;
    for (const here of rings) {
        if (here.length <= 3) twist += 1 / (2 * Math.sqrt(Math.PI * inside));
        for (const n of here) turn[n] = (turn[n] + twist) % 1;
        inside += here.length;
    }
}

/* Places the nodes at their coordinates, or else in rings around the source.  A node that is more hops away is in a ring
 * further out; leaves are in the outermost ring.
 *  by[n] is the node from which node n first received the publication; without `by`, the tree
 * follows the links. */
function place(world, by) {
    const { nodes, source } = world, { near, depth, kids, queue } = hierarchy(world, by), rim = Math.max(1, ...depth);
    if (world.places) {
        const along = (axis) => Float64Array.from({ length: nodes }, (_, n) => .92 * world.places[2 * n + axis] / 1000);
        return { x: along(0), y: along(1), near, kids };
    }
    const turn = turns(kids, source, queue.filter((n) => !kids[n].length).length);
    const tree = world.links.length === 2 * (nodes - 1);
    for (let n = 0, k = 0; n < nodes; n++)                      /* nodes without a path from the source: last ring */
        if (depth[n] < 0) depth[n] = rim, turn[n] = k++ * .618034 % 1, queue.push(n);
    const x = new Float64Array(nodes);
    const y = new Float64Array(nodes);
    const rings = Array.from({ length: rim + 1 }, () => []);
    const most = tree ? .02 : 1;
    for (const n of queue) if (n !== source) rings[kids[n].length ? depth[n] : rim].push(n);
    if (nodes <= 2 * FEW && near.every((own) => own.length === 2) && kids.filter((own) => !own.length).length <= 2) {         /* a ring is a circle */
        for (let k = 0, n = source, before = -1; k < nodes; k++, [n, before] = [near[n].find((m) => m !== before), n])
            x[n] = Math.sin(2 * Math.PI * k / nodes), y[n] = -Math.cos(2 * Math.PI * k / nodes);
        return { x, y, near, kids };
    }
    if (rim > 12 || (nodes > 8 && 3 * rim > nodes)) wind(rings, turn);

    /* Places nodes in a ring, between the angles `from` and `to`.  `inner` and `outer` are the areas of the two circles
     * that limit the ring; the whole disc has the area 1. */
    const fill = (list, inner, outer, from = 0, to = 1) => {
        const off = (n) => (turn[n] - from + 1) % 1, sorted = [...list].sort((a, b) => off(a) - off(b));
        rows(Math.sqrt(inner), Math.sqrt(outer), list.length, nodes).forEach(([radius, part], i) => {
            const n = sorted[i];
            const even = part * (to - from) - off(n);
            const angle = 2 * Math.PI * (turn[n] + (list.length > 12 ? Math.max(-most, Math.min(most, even)) : 0));
            x[n] = radius * Math.sin(angle), y[n] = -radius * Math.cos(angle);
        });
    };
    if (nodes <= FEW) {                                         /* leave room for names: one row per ring */
        rings.forEach((here, r) => here.forEach((n) => {
            x[n] = r / rim * Math.sin(2 * Math.PI * turn[n]);
            y[n] = -r / rim * Math.cos(2 * Math.PI * turn[n]);
        }));
        return { x, y, near, kids };
    }
    let area = 1 / nodes;
    for (let r = 1; r < rim; r++) {
        const here = rings[r], ends = here.map((n) => turn[n]), from = Math.min(...ends), to = Math.max(...ends);
        if (tree && r === rim - 1 && here.length > 12 && to - from < .8) {
            /* The last inner ring of a tree is half empty, so the leaves use its free part. */
            const outer = area + here.length / nodes / (to - from), inside = (n) => turn[n] >= from && turn[n] <= to;
            fill(here, area, outer, from, to), fill(rings[rim].filter(inside), outer, 1, from, to);
            fill(rings[rim].filter((n) => !inside(n)), area, 1, to, from + 1);
            return { x, y, near, kids };
        }
        fill(here, area, area += here.length / nodes);
    }
    fill(rings[rim], area, 1);
    return { x, y, near, kids };
}

/* One overlay on the page.  `world` is { nodes, links: [a, b, a, b, …], source, names }. by[n] is the node that sent
 * the publication to node n.  `color` is the CSS class of the variant. */
class Overlay {
    constructor(box, world, by, color) {
        Object.assign(this, world, place(world, by), { box, color, dense: world.links.length / 2 > world.nodes * 1.5, time: Infinity,
            hover: -1, link: null, offersLinks: false });
        box.classList.add(color);
        this.canvas = el(box, "canvas", { role: "img", tabindex: 0 });
        this.pen = this.canvas.getContext("2d");
        fitted(box, () => this.size());
        for (const media of ["(prefers-color-scheme: dark)", "print"]) matchMedia(media).addEventListener("change", () => this.size());
    }
    size() {
        const ratio = devicePixelRatio || 1;
        const w = this.box.clientWidth;
        const h = this.box.clientHeight;
        const style = getComputedStyle(this.box);
        if (!w || !h) return;
        this.canvas.width = w * ratio, this.canvas.height = h * ratio;
        this.ratio = ratio;
        this.pen.font = `13px ${getComputedStyle(document.body).fontFamily}`;
        const named = this.names && this.nodes <= FEW;
        const margin = named ? Math.min(w * .3, Math.max(...this.names.map((name) => this.pen.measureText(name).width)) + 8) : 0;
        const radius = Math.min(w, h) / 2 - 3;
        const share = this.offersLinks ? .23 : .31;             /* larger nodes would cover the short links */
        this.dot = Math.min(named ? 8 : 11, Math.max(1, radius * Math.sqrt(Math.PI / this.nodes) * share));
        this.px = Array.from(this.x, (v) => w / 2 + v * (radius - this.dot - margin));
        this.py = Array.from(this.y, (v) => h / 2 + v * (radius - this.dot - (named ? 20 : 0)));
        this.colour = Object.fromEntries(["c", "down", "cut", "ink", "faint",
            "paper"].map((k) => [k, style.getPropertyValue(`--${k}`).trim()]));
        this.back = null;
        this.draw();
    }
    /* Shows a publication.  at[n]: when node n received it, ms (-1: never); by[n]: the sender.  down: crashed nodes;
     * aside: nodes that are not members; late: nodes that got it after the deadline; cuts: failed links.  These
     * apply at the end.  outages, if known: the failures over time, as { node, other (-1: no link), from, until }. */
    show({ at, by, down, later = 0, unsure = 0, aside = [], late = [], cuts = [], why = null, outages = null }) {
        Object.assign(this, { at, by, cuts, why, later, outages, down: new Set(down), over: Math.max(...at) });
        this.late = [...new Set([...late, ...why?.late ?? []])];        /* `why` also knows the late copies that never arrived */
        this.nonMembers = aside;
        this.aside = new Set(aside.filter((n) => !this.down.has(n)));
        this.asideWords = unsure ? "cut off or not a member" : "not a member";
        this.order = at.map((_, n) => n).filter((n) => at[n] >= 0).sort((a, b) => at[a] - at[b]);
        const others = new Set([this.source, ...aside]);
        this.receivers = this.order.filter((n) => !others.has(n));
        this.up = this.nodes - down.length - this.aside.size - (this.down.has(this.source) ? 0 : 1);
        this.draw();
    }
    /* Returns `down`, `aside`, `cuts` and `up` as they are at this time. */
    state(time = this.time) {
        if (!this.outages || time === Infinity) return this;

        const current = this.outages.filter(({ from, until }) => from <= time && time < until);
        const down = new Set(current.filter(({ other }) => other < 0).map(({ node }) => node));
        const cuts = current.filter(({ other }) => other >= 0).flatMap(({ node, other }) => [node, other]);
        const aside = new Set(this.nonMembers.filter((n) => !down.has(n)));
        return { down, aside, cuts, up: this.up + this.down.size + this.aside.size - down.size - aside.size };
    }
    name(n) { return this.names ? this.names[n] : `n${n}`; }
    /* Returns the index here of a node of another overlay, which may show other nodes; -1 if it is not shown. */
    same(node, other) {
        if (node < 0 || (other.names?.[node] ?? null) === (this.names?.[node] ?? null)) return node < this.nodes ? node : -1;
        return this.x.findIndex((_, n) => this.name(n) === other.name(node));
    }
    /* Returns how many nodes are reached, cut off, down or waiting at this time, without the source. */
    counts(time = this.time) {
        const { down, aside, up } = this.state(time);
        let reached = 0;
        for (const n of this.receivers) if (this.at[n] <= time && !down.has(n)) reached++;
        const rest = up - reached, over = time >= this.over, late = this.late.filter((n) => !down.has(n)).length;
        return { reached, cut: over ? rest - late : 0, late: over ? late : 0, waiting: over ? 0 : rest, down: down.size - this.later,
            aside: aside.size, up };
    }
    /* Lists how many nodes are in each state, with the symbol of the state.  This list is also the legend.
     * Screen readers get the numbers after the `name` of the variant. */
    tally(list, name) {
        const c = this.counts();
        this.canvas.setAttribute("aria-label", `${name}: ${c.reached} of ${c.up} nodes reached, ${c.late} too late, ${c.cut} cut off, ${c.down} down`);
        list.replaceChildren();
        for (const [fate, n, word] of [["got", c.reached, "reached"], ["cut", c.late, "too late"], ["cut", c.cut, "cut off"],
            ["wait", c.waiting, "waiting"], ["down", c.down, "down"], ["down", this.later, "crashed meanwhile"],
            ["aside", c.aside, this.asideWords]]) {
            if (!n && fate !== "got") continue;
            const li = el(list, "li");
            mark(li, fate, fate === "got" || fate === "wait" ? this.color : fate), el(li, "b", {}, group(n)), li.append(` ${word}`);
        }
    }
    /* Returns an image of all links.  It is drawn only once, and again if the size changes. */
    ground() {
        if (this.back) return this.back;
        this.back = document.createElement("canvas");
        this.back.width = this.canvas.width, this.back.height = this.canvas.height;
        const pen = this.back.getContext("2d");
        pen.scale(this.ratio, this.ratio);
        pen.strokeStyle = this.colour.faint;
        pen.globalAlpha = this.dense ? Math.min(.5, 500 / this.links.length + .02) : .38;
        pen.lineWidth = this.dense ? .6 : .8;
        this.pairs(pen, this.links);
        return this.back;
    }
    drawCuts({ cuts }) {
        const { pen } = this;
        pen.strokeStyle = this.colour.down, pen.globalAlpha = .8, pen.lineWidth = Math.max(1, this.dot * .35);
        const isDrawn = (a, b) => !this.links.length || this.near[a].includes(b);       /* a cut can belong to another overlay */
        this.pairs(pen, cuts.filter((_, i, ends) => isDrawn(ends[i & ~1], ends[i | 1])));
    }
    pairs(pen, links) {
        pen.beginPath();
        for (let i = 0; i < links.length; i += 2) this.line(pen, links[i], links[i + 1]);
        pen.stroke();
    }
    line(pen, a, b, part = 1) {
        pen.moveTo(this.px[a], this.py[a]);
        pen.lineTo(this.px[a] + (this.px[b] - this.px[a]) * part, this.py[a] + (this.py[b] - this.py[a]) * part);
    }
    discs(nodes, radius) {
        const { pen, px, py } = this;
        pen.beginPath();
        for (const n of nodes) pen.moveTo(px[n] + radius, py[n]), pen.arc(px[n], py[n], radius, 0, 2 * Math.PI);
    }
    path(node) {
        const found = [node];
        while (this.by[node] >= 0 && found.length <= this.nodes) found.push(node = this.by[node]);
        return found.reverse();
    }
    /* Returns lines that say why a node was missed, as `banyan why` does; none if this is not known. */
    story(node) {
        if (!this.why || this.why.reason[node] < 0) return [];
        const { parent, reason, reasons } = this.why, way = [node];
        while (parent[way[0]] >= 0 && way.length <= this.nodes) way.unshift(parent[way[0]]);
        const names = way.map((n) => this.name(n)), shown = way.length > 9 ? [...names.slice(0, 3), "…", ...names.slice(-3)] : names;
        return [`because ${reasons[reason[node]]}`, ...way[0] === this.source ? [`path: ${shown.join(" → ")}`] : []];
    }
    draw() {
        if (!this.at || !this.px) return;
        const { pen } = this, dim = this.hover >= 0 && this.at[this.hover] >= 0 ? .3 : 1;
        pen.setTransform(1, 0, 0, 1, 0, 0);
        pen.clearRect(0, 0, this.canvas.width, this.canvas.height);
        pen.drawImage(this.ground(), 0, 0);
        pen.scale(this.ratio, this.ratio);
        const state = this.state();
        this.drawCuts(state), this.drawCopies(dim), this.drawNodes(state, dim), this.drawDown(state, dim);
        pen.globalAlpha = 1;
        if (this.hover >= 0) this.drawPath();
        if (this.link) pen.strokeStyle = this.colour.ink, pen.lineWidth = 3, this.pairs(pen, this.link);
        this.drawSource();
        if (this.names && this.nodes <= FEW) this.drawNames();
    }
    /* Writes each name on the side that faces away from the source; the name of the source is below it. */
    drawNames() {
        const { pen, px, py, dot, colour } = this;
        pen.font = `13px ${getComputedStyle(document.body).fontFamily}`;
        pen.fillStyle = colour.ink;
        pen.strokeStyle = colour.paper;
        pen.lineWidth = 4;
        pen.lineJoin = "round";
        this.names.forEach((name, n) => {
            const side = Math.abs(this.x[n]) < .2 ? 0 : Math.sign(this.x[n]), below = this.y[n] >= -.01;
            pen.textAlign = ["right", "center", "left"][side + 1];
            const at = [px[n] + side * (dot + 5), py[n] + (side ? 4.5 : below ? dot + 17 : -dot - 6)];
            pen.strokeText(name, ...at), pen.fillText(name, ...at);
        });
    }
    /* Draws a line to each node from the node that sent it the first copy.  While a copy is in transit, its line
     * grows. */
    drawCopies(dim) {
        const { pen, at, by, time, dot, colour } = this;
        pen.strokeStyle = colour.c, pen.lineWidth = Math.max(.9, dot * .3), pen.globalAlpha = (this.dense ? .32 : .7) * dim;
        pen.beginPath();
        for (const n of this.order) if (by[n] >= 0 && at[n] <= time) this.line(pen, by[n], n);
        pen.stroke();
        pen.lineWidth = Math.max(1.4, dot * .42), pen.globalAlpha = .9 * dim;
        pen.beginPath();
        for (const n of this.order) if (by[n] >= 0 && at[n] > time && at[by[n]] < time) this.line(pen, by[n], n,
            (time - at[by[n]]) / (at[n] - at[by[n]]));
        pen.stroke();
    }
    /* Draws the nodes.  Those that are cut off are drawn last, so that nothing covers them. */
    drawNodes(state, dim) {
        const { pen, at, time, dot, colour } = this, over = time >= this.over, aside = [], wait = [], cut = [], got = [];
        for (let n = 0; n < this.nodes; n++) {
            if (state.down.has(n) || n === this.source) continue;
            (state.aside.has(n) ? aside : at[n] >= 0 && at[n] <= time ? got : at[n] < 0 && over ? cut : wait).push(n);
        }
        pen.globalAlpha = dim, pen.fillStyle = colour.faint;
        this.discs(aside, dot * .4), pen.fill();
        pen.globalAlpha = dim * WAITING_OPACITY, pen.fillStyle = colour.c;
        this.discs(wait, dot), pen.fill();
        pen.globalAlpha = dim;
        this.discs(got, dot), pen.fill();
        pen.fillStyle = colour.paper, pen.strokeStyle = colour.cut, pen.lineWidth = Math.max(Math.min(1.3, dot), dot * .5);
        this.discs(cut, dot * .86), pen.fill(), pen.stroke();
    }
    /* Marks crashed nodes.  The strongest marks are next to reached nodes, where a crash stopped the publication. */
    drawDown({ down }, dim) {
        const { pen, px, py, dot } = this;
        const touched = (n) => this.order.length < 2 || this.near[n].some((m) => this.at[m] >= 0);
        const blame = [...down].filter(touched), idle = [...down].filter((n) => !touched(n));
        pen.strokeStyle = this.colour.down;
        for (const [list, arm, wide, alpha] of [[idle, .8, .42, .6], [blame, 1.12, .72, 1]]) {
            const a = dot * arm;
            pen.globalAlpha = dim * alpha, pen.lineWidth = Math.max(1, dot * wide);
            pen.beginPath();
            for (const n of list) {
                pen.moveTo(px[n] - a, py[n] - a);
                pen.lineTo(px[n] + a, py[n] + a);
                pen.moveTo(px[n] + a, py[n] - a);
                pen.lineTo(px[n] - a, py[n] + a);
            }
            pen.stroke();
        }
    }
    /* Draws the selected node and the path of the publication to it. */
    drawPath() {
        const { pen, px, py, dot, colour } = this, way = this.at[this.hover] >= 0 ? this.path(this.hover) : [];
        pen.strokeStyle = colour.ink, pen.lineWidth = Math.max(2.4, dot * .7), pen.lineJoin = "round";
        pen.beginPath(), way.forEach((n, i) => i ? pen.lineTo(px[n], py[n]) : pen.moveTo(px[n], py[n])), pen.stroke();
        pen.fillStyle = colour.c, pen.lineWidth = 1.5;
        this.discs(way, dot + 1), pen.fill(), pen.stroke();
        pen.lineWidth = 2;
        this.discs([this.hover], dot + 4), pen.stroke();
    }
    drawSource() {
        const { pen, colour } = this, x = this.px[this.source], y = this.py[this.source], big = this.dot + 3;
        pen.fillStyle = colour.ink, pen.strokeStyle = colour.paper, pen.lineWidth = 1.5;
        pen.beginPath();
        pen.moveTo(x, y - big);
        pen.lineTo(x + big, y);
        pen.lineTo(x, y + big);
        pen.lineTo(x - big, y);
        pen.closePath();
        pen.fill(), pen.stroke();
    }
    /* Returns the node that is nearest to a point, and the distance from its edge. */
    nearestNode(x, y) {
        const distances = this.px.map((_, n) => Math.hypot(this.px[n] - x, this.py[n] - y)), least = Math.min(...distances);
        return { node: distances.indexOf(least), away: least - this.dot };
    }
    /* The same for a link, which is [lower node, higher node]. */
    nearestLink(x, y) {
        const { px, py, links } = this;
        let nearest = { link: null, away: Infinity };
        for (let i = 0; i < links.length; i += 2) {
            const a = links[i], b = links[i + 1], dx = px[b] - px[a], dy = py[b] - py[a];
            const part = Math.max(0, Math.min(1, ((x - px[a]) * dx + (y - py[a]) * dy) / (dx * dx + dy * dy || 1)));
            const away = Math.hypot(x - px[a] - part * dx, y - py[a] - part * dy);
            if (away < nearest.away) nearest = { link: [Math.min(a, b), Math.max(a, b)], away };
        }
        return nearest;
    }
    /* Returns the node under the pointer, or -1, and else the link, or null.  The nearer one wins.  A finger is too
     * coarse for that, so it selects any node within reach. */
    pick(event) {
        const box = this.canvas.getBoundingClientRect(), x = event.clientX - box.left, y = event.clientY - box.top;
        const { node, away } = this.nearestNode(x, y), edge = this.offersLinks ? this.nearestLink(x, y) : { away: Infinity };
        if (away < REACH && (away < edge.away || event.pointerType === "touch")) return { node, link: null };
        return { node: -1, link: edge.away < REACH ? edge.link : null };
    }
    highlight(node, link = null) {
        if (node === this.hover && String(link) === String(this.link)) return;
        this.hover = node, this.link = link;
        this.draw();
    }
    /* Returns the node that is `step` places after the selected one.  The reached nodes come first, by their time, and
     * the missed ones last. */
    next(step) {
        const rest = [...this.at.keys()].filter((n) => this.at[n] < 0), isMissed = (n) => !this.down.has(n) && !this.aside.has(n);
        const all = [...this.order, ...rest.filter((n) => !isMissed(n)), ...rest.filter(isMissed)];
        return all.at((Math.max(0, all.indexOf(this.hover)) + step) % all.length);
    }
    /* Calls select(node, overlay, link) when the pointer or a key selects something, and with -1 when the selection ends.
     * `steps` has the step of each key. */
    listen(select, steps = { ArrowUp: -1, ArrowDown: 1 }) {
        const { canvas } = this;
        for (const type of ["pointermove", "click"]) canvas.addEventListener(type, (event) => {
            const { node, link } = this.pick(event);
            select(node, this, link);
        });
        for (const type of ["pointerleave", "blur"]) canvas.addEventListener(type, () => select(-1, this));
        canvas.addEventListener("keydown", (event) => {
            if (steps[event.key]) event.preventDefault(), select(this.next(steps[event.key]), this);
        });
    }
    /* Shows a tooltip for a node, on the side away from the source, where the path does not cover it. */
    tell(node, lines) {
        const box = this.canvas.getBoundingClientRect();
        tip.show(box.left + this.px[node], box.top + this.py[node], this.name(node), lines, this.y[node] < 0 ? -1 : 1);
    }
    tellLink([a, b], lines) {
        const box = this.canvas.getBoundingClientRect();
        tip.show(box.left + (this.px[a] + this.px[b]) / 2, box.top + Math.min(this.py[a], this.py[b]), `${this.name(a)}–${this.name(b)}`, lines, -1);
    }
}
