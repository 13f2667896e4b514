/* One run of calls and queues on the live page: its totals, its curves over time, and its sequence chart.
 *
 * run: { name, failures: [{ name, words, target, hasEnd }], senders: [{ name, item, counts }], counts: [[label, count], …],
 *        events: [[failure, time, kind, node, other], …], series: [[name, time, value], …],
 *        processes: [[name, node, time, event], …], links: [[node, node], …] }.  Times are in ms. */
"use strict";
const QUEUE_SERIES = ["queue_queued", "mq_queued", "amqp_queued", "zmq_queued", "rpc_line_mean"];
/* The events after which a failure does not last: its end, or the command of an operator. */
const ENDING_EVENTS = ["up", "restart", "join", "mend", "heal", "normal", "process-restart", "broker-start", "qmgr-start", "channel-start",
    "channel-resolve", "channel-reset"];
const FEWEST_ITEMS = 5;         /* the calls or messages of a sender that are worth a curve */

const endOfRun = (run) => Math.max(0, ...run.series.map(([, time]) => time));

/* A process can restart by itself.  Returns when the processes that crashed at a time all run again. */
function timeOfRestart({ processes }, crash, target) {
    const names = processes.filter(([, , time, event]) => time === crash && event === "proc.crash").map(([name]) => name);
    const restartOf = (name) => processes.find(([own, , time, event]) => own === name && time >= crash && event === "proc.restart")?.[2];
    const times = names.map((name) => restartOf(name) ?? Infinity);

    /* A process that has not run yet, as at 0 s, records only its start. */
    for (const [name, , time, event] of processes)
        if (event === "proc.start" && time >= crash && (name === target || name.startsWith(`${target}[`))) times.push(time);
    return times.length ? Math.max(...times) : Infinity;
}

/* Returns when a failure begins and ends in a run, and the nodes of its first event; null if it does not happen.
 * `planned` is the time of its last event if that ends it.  A process may run again before. */
function periodOf(run, name) {
    const events = run.events.filter(([failure]) => failure === name);
    if (!events.length) return null;

    const [, from, first, node, other] = events[0], [, last, kind] = events.at(-1);
    const planned = ENDING_EVENTS.includes(kind) ? last : Infinity;
    const target = run.failures.find((failure) => failure.name === name)?.target;
    const until = first === "process-crash" ? Math.min(planned, timeOfRestart(run, from, target)) : planned;
    return { from, until, planned, node, other, isCommand: ENDING_EVENTS.includes(first) };
}

const pointsOf = (run, name) => run.series.filter(([own]) => own === name).map(([, time, value]) => [time, value]);

/* Returns a curve for each queue that is not always empty.  Of very many queues, only the first have their own series. */
function queueCurves(run) {
    const names = [...new Set(run.series.map(([name]) => name))];
    return QUEUE_SERIES.flatMap((metric) => {
        const own = names.filter((name) => name.startsWith(`${metric}[`))
            .map((name) => ({ name: name.slice(metric.length + 1, -1), points: pointsOf(run, name) }));
        const rest = pointsOf(run, metric).map(([time, total], i) => [time, own.reduce((left, { points }) => left - (points[i]?.[1] ?? 0), total)]);
        return [...own, { name: "others", points: rest }];
    }).filter(({ points }) => points.some(([, length]) => length > 0));
}

const totalOf = (sender) => sender.counts.reduce((sum, [, count]) => sum + count, 0);

/* Returns for each sender how much it has completed up to each time. */
function completedCurves(run) {
    return run.senders.filter((sender) => totalOf(sender) >= FEWEST_ITEMS).map(({ name }) => {
        const points = [[0, 0]];
        for (const [time, rate] of pointsOf(run, `completed_per_s[${name}]`)) {
            const [before, sum] = points.at(-1);
            points.push([time, sum + Math.round(rate * (time - before) / 1000)]);
        }
        return { name, points };
    }).filter(({ points }) => points.length > 1);
}

/* Returns the end of the time axis, which leaves out most of the time in which no curve changes any more. */
function endOfCurves(run, curves, periods) {
    const changes = curves.map(({ points }) => points.findLast(([, value], i) => value !== points[i - 1]?.[1])[0]);
    return Math.min(endOfRun(run), 1.2 * Math.max(...changes, ...periods.map(({ from }) => from)) || Infinity);
}

/* Draws curves over time with their names at the ends, and a red band for each failure. */
function drawCurves(box, title, curves, { end, periods }) {
    const w = box.clientWidth, h = box.clientHeight, style = "font-weight:640;fill:var(--t)";
    box.replaceChildren();
    const svg = el(box, "svg", { width: w, height: h, role: "img", "aria-label": title });
    const most = Math.max(1, ...curves.flatMap(({ points }) => points.map(([, value]) => value)));
    const steps = ticks(0, most, 4).filter(Number.isInteger), [size, unit] = unitOf(end);
    const left = 48, right = .72 * w;       /* the same in all charts, so that equal times stand above each other */
    const x = linear(0, end, left, right), y = linear(0, most, h - 24, 10);

    for (const { from, until } of periods)
        el(svg, "rect", { x: x(from), width: Math.max(2, x(Math.min(until, end)) - x(from)), y: y(most), height: y(0) - y(most),
            fill: "var(--down)", "fill-opacity": .14 });
    for (const value of steps) {
        el(svg, "line", { x1: left, x2: right, y1: y(value), y2: y(value), stroke: "var(--rule)" });
        el(svg, "text", { x: left - 6, y: y(value) + 4.5, "text-anchor": "end" }, group(value));
    }
    for (const time of ticks(0, end / size, Math.max(2, (right - left) / 70)))
        el(svg, "text", { x: x(time * size), y: h - 5, "text-anchor": "middle" }, `${group(time)}\u00a0${unit}`);

    const ends = curves.map(({ name, points }, i) => {
        const shown = points.filter(([time]) => time <= end);
        el(svg, "path", { class: `v${i % 12}`, d: `M${shown.map(([time, value]) => `${x(time)},${y(value)}`).join("L")}`, fill: "none",
            stroke: "var(--c)", "stroke-width": 2, "stroke-dasharray": dash(i) });
        return { i, name, y: y(shown.at(-1)[1]) };
    });
    apart(ends, 15, y(0));
    for (const { i, name, y: at } of ends) squeeze(el(svg, "text", { class: `v${i % 12}`, x: right + 6, y: at + 4.5, style }, name), 13, w - right - 6);
}

function showTotals(box, run) {
    const listOf = (counts) => counts.filter(([, count]) => count > 0).map(([label, count]) => `${label}: ${group(count)}`).join("; ");
    el(box, "h3", {}, "Totals");
    const list = el(box, "ul", { class: "totals" });
    for (const sender of run.senders) {
        const [[completed, done], ...others] = sender.counts, item = el(list, "li"), total = counted(totalOf(sender), sender.item, `${sender.item}s`);
        el(item, "b", {}, sender.name);
        item.append(`: ${group(done)} of ${total} ${completed}`, listOf(others) && `; ${listOf(others)}`);
    }
    if (listOf(run.counts)) el(list, "li", { class: "soft" }, listOf(run.counts));
    if (!list.children.length) el(list, "li", { class: "soft" }, "This scenario plans no calls or messages.");
}

function showCurves(box, run) {
    const periods = run.failures.map(({ name }) => periodOf(run, name)).filter(Boolean);
    const charts = [["Length of each queue", queueCurves(run)], ["Completed so far", completedCurves(run)]].filter(([, curves]) => curves.length);
    const end = endOfCurves(run, charts.flatMap(([, curves]) => curves), periods);
    for (const [title, curves] of charts) {
        el(box, "h3", {}, title);
        const chart = el(box, "div", { class: "curves" });
        fitted(chart, () => drawCurves(chart, title, curves, { end, periods }));
    }
    if (charts.length)
        el(box, "p", { class: "small soft" }, `Measured every ${duration(run.series[0][1])}.${periods.length ? " Red marks a failure." : ""}`);
}

/* Returns the Sequence, or null. */
function showRun(box, run, chart) {
    const numbers = el(box, "div"), packets = el(box, "div", { class: "talk" });
    showTotals(numbers, run), showCurves(numbers, run);
    if (!chart) {
        el(packets, "p", { class: "small soft" }, "No packet passes from one host to another, so there is no sequence chart.");
        return null;
    }

    const sequence = new Sequence(packets);
    sequence.show(chart);
    return sequence;
}
