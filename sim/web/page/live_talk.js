/* The live page for calls and queues: the menus that add a failure, and the list of the failures in effect. */
"use strict";
const MOST_TARGETS = 300;
const talk = { runs: [], charts: [], numbers: null, sequences: [], targets: {} };

/* ---- the menus ---- */

const numberOf = (node) => talk.numbers ? talk.numbers[node] : node;

/* Returns a Map from each node to the names of its processes, brokers and queues. */
function residents() {
    const names = new Map(), add = (name, node) => names.set(node, (names.get(node) ?? new Set()).add(name));
    for (const { processes } of talk.runs) for (const [name, node] of processes) add(name, node);
    for (const chart of talk.charts) for (const column of chart?.columns ?? []) for (const name of column.names) add(name, column.node);
    return names;
}

/* Returns the [value, text] of all targets of a kind of failure.  Hosts on which something runs come first. */
function targetsOf(kind) {
    const names = residents(), links = new Map();
    const hostText = (node) => `n${numberOf(node)}${names.has(node) ? ` (${[...names.get(node)].join(", ")})` : ""}`;
    for (const run of talk.runs) {
        for (const ends of run.links) {
            const [a, b] = ends.toSorted((one, other) => one - other), value = `${numberOf(a)}-${numberOf(b)}`;
            links.set(value, { a, b, runs: (links.get(value)?.runs ?? new Set()).add(run.name) });
        }
    }

    if (kind === "process-crash") {
        const withSections = talk.runs.flatMap((run) => run.processes.flatMap(([name]) => [name.split("[")[0], name]));
        return [...new Set(withSections)].map((name) => [name, name]);
    }
    if (kind === "host-crash")
        return [...new Set([...names.keys(), ...[...links.values()].flatMap(({ a, b }) => [a, b]).sort((a, b) => a - b)])]
            .map((node) => [`n${numberOf(node)}`, hostText(node)]);
    return [...links].sort(([, one], [, other]) => one.a - other.a || one.b - other.b).map(([value, { a, b, runs }]) =>
        [value, `${hostText(a)} – ${hostText(b)}${runs.size < talk.runs.length ? `, only in ${[...runs].join(", ")}` : ""}`]);
}

/* A failure can keep a process from starting, or a link from being used.  Such targets stay in the menu. */
function rememberTargets() {
    for (const { value: kind } of $("#kind").options) {
        const known = talk.targets[kind] = talk.targets[kind] ?? new Map();
        for (const [value, text] of targetsOf(kind)) if (!known.has(value)) known.set(value, text);
    }
}

function fillTargets() {
    const menu = $("#target"), before = menu.value, targets = [...talk.targets[$("#kind").value] ?? []];
    menu.replaceChildren();
    for (const [value, text] of targets.slice(0, MOST_TARGETS)) el(menu, "option", { value }, text);
    if (targets.length > MOST_TARGETS) el(menu, "option", { disabled: "" }, `and ${group(targets.length - MOST_TARGETS)} more`);
    if (!targets.length) el(menu, "option", {}, "none in this scenario");
    if (targets.some(([value]) => value === before)) menu.value = before;
    $("#break").disabled = !targets.length;
}

/* ---- the failures in effect ---- */

/* Says why the page shows no effect of a failure; "" if it should. */
function remarkOn(failure, run, period) {
    if (!period) return `It does not happen in this run, which ends at ${duration(endOfRun(run))}.`;

    const isDownAlready = run.failures.slice(0, run.failures.indexOf(failure)).some((earlier) => {
        const { from, until, node, other } = periodOf(run, earlier.name) ?? {};
        const isSame = node === null ? earlier.words === failure.words : node === period.node && other === period.other;
        return isSame && from <= period.from && period.from < until;
    });
    if (isDownAlready) return "It is down already at that time.";
    if (failure.hasEnd && period.planned === Infinity && !period.isCommand)
        return `Its planned end lies after that of the run, at ${duration(endOfRun(run))}.`;
    if (period.until < period.planned && period.planned < Infinity)
        return `The scenario restarts the process before ${duration(period.planned)}. For a longer outage, let its host fail.`;

    const { chart } = talk.sequences[talk.runs.indexOf(run)] ?? {};
    return chart && period.from > chart.last ? `The sequence chart ends at ${duration(chart.last)}; the totals include this failure.` : "";
}

function addRestoring(item, name, { from, until }) {
    const form = el(item, "form", { class: "drive" }), seconds = (ms) => +(ms / 1000).toFixed(6);
    el(form, "button", { class: "restore" }, "Restore at");
    const time = el(form, "input", { type: "number", min: seconds(from), step: "any", required: "", "aria-label": "time of the restore, s",
        value: seconds(until < Infinity ? until : from + 2000) });
    time.before(" "), form.append(" s");
    form.addEventListener("submit", (event) => { event.preventDefault(), send({ do: "restore", name, after: 1000 * time.value - from }); });
}

function showFailure(name) {
    talk.sequences.forEach((sequence, i) => {
        const period = periodOf(talk.runs[i], name);
        if (period && period.from <= sequence?.chart.last) sequence.lookAt(period.from);
    });
}

/* The variants share a failure of the same name.  Its line describes it in the first that has it. */
function listFailure(name) {
    const runs = talk.runs.filter(({ failures }) => failures.some((failure) => failure.name === name));
    const run = runs.find((own) => periodOf(own, name)) ?? runs[0], failure = run.failures.find((own) => own.name === name);
    const period = periodOf(run, name), item = el($("#failures"), "li"), text = el(item, "p", {}, failure.words);
    if (period) text.append(` at ${duration(period.from)}${period.until < Infinity && !period.isCommand ? `, restored at ${duration(period.until)}` : ""}`);
    if (runs.length < talk.runs.length) text.append(` (only in ${runs.map((own) => own.name).join(", ")})`);
    text.append(". ");
    el(text, "b", {}, remarkOn(failure, run, period));

    if (period && !period.isCommand) addRestoring(item, name, period);
    if (period && talk.sequences.some(Boolean)) el(item, "button", { type: "button", class: "show" }, "Show").addEventListener("click", () => showFailure(name));
    el(item, "button", { type: "button", class: "drive remove" }, "Remove").addEventListener("click", () => send({ do: "repair", name }));
}

const failureNames = () => [...new Set(talk.runs.flatMap(({ failures }) => failures.map(({ name }) => name)))];

function showTalk({ runs, charts, numbers }) {
    const known = talk.runs.length ? failureNames() : null;
    Object.assign(talk, { runs, charts, numbers });
    rememberTargets(), fillTargets();

    $("#charts").replaceChildren();
    talk.sequences = runs.map((run, i) => {
        if (runs.length > 1) el($("#charts"), "h2", {}, run.name);
        return showRun(el($("#charts"), "div", { class: "run" }), run, charts[i]);
    });

    $("#failures").replaceChildren();
    failureNames().forEach(listFailure);
    if (!failureNames().length) el($("#failures"), "li", { class: "none" }, "Nothing fails.");

    const added = known ? failureNames().filter((name) => !known.includes(name)) : [];
    if (added.length === 1) showFailure(added[0]);
}

$("#kind").addEventListener("change", fillTargets);
$("#break").addEventListener("click", (event) => {
    const isRepeated = event.detail > 1;        /* the second click of a double click */
    if (!isRepeated && $("#at").reportValidity()) send({ do: "break", kind: $("#kind").value, target: $("#target").value, at: 1000 * $("#at").value });
});
$("#repair").addEventListener("click", () => send({ do: "repair" }));
$("#keep").addEventListener("click", () => send({ do: "save" }));
