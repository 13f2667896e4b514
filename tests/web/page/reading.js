// SPDX-License-Identifier: GPL-3.0-or-later
// Uses reports as a reader would; usage: node reading.js DIRECTORY BANYAN SCENARIOS
"use strict";
const fs = require("fs"), path = require("path"), { spawnSync } = require("child_process");
const { Browser, result, done } = require("./browser.js");
const [directory, banyan, scenarios] = process.argv.slice(2), browser = new Browser(path.join(directory, "driver.log"));

/* The chain 0, 1, 2, 3, 4, whose hops take 100 ms. */
const CHAIN = `[network]
latency = 100 ms
[overlay]
kind = kary-tree
arity = 1
nodes = 5
[protocol]
kind = tree
[workload news]
kind = publish
`;
const DEADLINE = `[scenario]
deadline = 250 ms
answer = latency_mean_ms
${CHAIN}publications = 1
[variant plain]
[variant other]
[variant third]
[sweep]
network.latency = 100 ms, 110 ms
workload.news.size = 1 kB, 2 kB
`;

/* Runs a scenario, and opens its report. */
async function open(scenario, ...options) {
    const results = path.join(directory, path.basename(scenario, ".ini"));
    for (const words of [["run", scenario, "-o", results, "-j", "1", "--replications", "1", ...options], ["report", results, "-o", `${results}.html`]]) {
        const { status, stderr } = spawnSync(banyan, words, { encoding: "utf8" });
        if (status !== 0 && status !== 3) throw new Error(stderr);          /* 3: a goal is missed */
    }
    await browser.size(1280, 720);
    await browser.open(`${results}.html`);
}

/* Clicks a button, and returns the text of the file that it saves. */
const saved = (selector) => browser.ask("POST", "/execute/async", { args: [selector], script: `const [selector, done] = arguments;
    HTMLAnchorElement.prototype.click = () => {};
    URL.createObjectURL = (blob) => { blob.text().then(done); return "blob:none"; };
    $(selector) ? $(selector).click() : done("");` });

const tooltipOf = (node) => browser.run(`ask(arguments[0], panels[0].overlay); return $("#tip").innerText.replace(/\\s+/g, " ")`, node);

/* A higher value has a higher label, and none is further from its mark than the other labels require. */
async function labelsOnPhone(name) {
    await browser.size(400, 800);
    const faults = [];
    for (const place of [0, 1, 2]) {
        const labels = await browser.run(`choose(arguments[0]), $(".hero").scrollIntoView();
            const y = placeOn(metric.scale, $("#hero").clientHeight - 14, 40);
            return [...document.querySelectorAll("#hero .value")].map((e) => ({ mark: y(parseFloat(e.textContent.replace(">", ""))), y: e.getAttribute("y") - 6 }))`, place);
        labels.sort((a, b) => a.mark - b.mark);
        if (labels.some(({ mark, y }, i) => (i && y < labels[i - 1].y) || Math.abs(y - mark) > 19 * labels.length)) faults.push(labels);
        await browser.keep(`${name}-phone-${place}`);
    }
    result(!faults.length, `${name}: on a phone, the values stand in their order and near their marks`, JSON.stringify(faults));
}

/* After its timeout, a node of the repaired tree sends no more copies across the partition. */
async function partition() {
    await open(path.join(scenarios, "crash-partition-loss.ini"));
    const reasons = await browser.run(`choose(axis.texts.indexOf("partition")); return panels[0].overlay.why.reasons`);
    result(reasons.length && reasons.every((reason) => /^a partition cut link \d+–\d+/.test(reason)), "each node behind a partition names a link", reasons);
    await labelsOnPhone("cases");
}

/* Nodes 3 and 4 get the publication after 300 and 400 ms. */
async function deadline() {
    fs.writeFileSync(path.join(directory, "deadline.ini"), DEADLINE);
    await open(path.join(directory, "deadline.ini"));
    await browser.run(`choose(axis.texts.findIndex((text) => text.startsWith("100")))`);
    const words = await tooltipOf(3);
    result(/too late because it took 300 ms, and the deadline is 250 ms/.test(words), "a late node has its cause", words);
    result(/other: too late/.test(words), "and is late in the other overlay too", words);

    const cell = await browser.run("return [metric.label, metric.cells[0][0]]");
    result(/latency/.test(cell[0]) && Math.abs(cell[1] - 250) < 1, "the chart has the metric that the scenario asks for", cell);

    const view = `JSON.stringify([state.place, state.combo, state.picked, [...document.querySelectorAll("#stage select")].map((menu) => menu.value)])`;
    const before = await browser.run(`for (const menu of document.querySelectorAll("#stage select")) {
        menu.selectedIndex = 1 - menu.selectedIndex, menu.dispatchEvent(new Event("change"));
    } return ${view}`);
    await browser.ask("POST", "/refresh", {});
    const after = await browser.run(`return ${view}`);
    result(before === after && JSON.parse(after)[3].length === 2, "a reload keeps the second swept key and the variant", `${before}\n${after}`);
}

/* The uplinks are too slow for the flood, so some copies are still queued when their sender crashes. */
async function overload() {
    await open(path.join(scenarios, "tree-or-mesh.ini"), "--set", "overlay.nodes=40");
    const [late, counts] = await browser.run(`choose(0, { picked: 1 });
        const { overlay } = panels[1], isLate = (n) => !overlay.down.has(n) && /deadline/.test(overlay.story(n)[0] ?? "");
        return [overlay.at.filter((_, n) => isLate(n)).length, overlay.counts()]`);
    result(late > 0 && counts.late === late, "no late node counts as cut off", JSON.stringify([late, counts]));
    await labelsOnPhone("sweep");
}

async function senders() {
    await open(path.join(scenarios, "ipc", "rpc-against-queues.ini"));
    const [label, values, answer] = await browser.run(`return [metric.label, metric.cells.map((cell) => cell[3]), $("#section-answer dl").textContent]`);
    result(/caller/.test(label) && values.every((value) => answer.includes(value)), "the chart has the numbers of one sender", [label, values, answer]);
}

/* The cut between two sites costs the tree the 32 nodes of one site, of 95 receivers, for 75 % of the stream. */
async function racks() {
    await open(path.join(scenarios, "racks.ini"));
    const share = await browser.run("return metric.cells[2][0]");
    result(Math.abs(share - 100 * 63 / 95) < .01, "the chart covers the publications after the failure", share);

    const causes = await saved(`figure[data-name=why] [aria-label$=data]`), rows = causes.trim().split("\n").map((line) => line.split("\t"));
    const missed = rows.filter(([variant]) => variant === "tree").reduce((sum, row) => sum + Number(row[2]), 0);
    result(rows.every((row) => row.length === 3) && Math.abs(missed - 75 * 32 / 95) < .01, "the data of the causes are variant, cause and share", causes);

    const table = await saved("#section-results .table [aria-label$=data]"), lines = table.split("\n\n")[0].trimEnd().split("\n").map((line) => line.split("\t"));
    result(lines.some((cells) => cells.includes("tree") && cells.includes("66.3")) && new Set(lines.slice(0, -1).map((cells) => cells.length)).size === 1,
        "a table can be saved", table);
    const copied = await browser.run(`let text; navigator.clipboard.writeText = async (own) => { text = own; };
        $("#section-results .table [aria-label$=Copy]").click(); return text`);
    result(copied === table, "and copied", copied);

    await browser.media("", "dark"), await browser.run("choose(0)");
    const dark = await saved(".hero [aria-label$=SVG]");
    await browser.media("", "light");
    result(/<rect[^>]* fill="#ffffff"/.test(dark) && !/<line[^>]* y2="34"/.test(dark), "a saved chart is white in dark mode, and has no slider", dark);
    if (process.env.KEEP) fs.writeFileSync(path.join(process.env.KEEP, "dark.svg"), dark);

    await browser.size(400, 800);
    await browser.run(`window.wide = [...document.querySelectorAll(".table .scroll")].find((e) => e.scrollWidth > e.clientWidth); wide.focus()`);
    await browser.keys("ArrowRight");
    result(await browser.run("return state.place === 0") && await browser.comes("wide.scrollLeft > 0"), "an arrow key scrolls a wide table", "");
}

/* Eight sites give a table of 17 columns, with two rows of headings. */
const WIDE = `[network]
latency = 10 ms
sites = 8
[overlay]
kind = random-regular
nodes = 40
degree = 4
[nodes datacentre]
members = each(sites)
[workload news]
kind = publish
[failure outage]
kind = crash
fraction = 20 %
[variant tree]
protocol.kind = tree
[variant mesh]
protocol.kind = flood
`;

/* The text that the screen shows in each row of a table, above or below each cell of its last row. */
const AS_SEEN = `const middle = (box, from, size) => box[from] + box[size] / 2, cells = [...table.querySelectorAll("th, td")];
    return [...table.rows].map((row) => [...[...table.rows].at(-1).cells].map((column) => {
        const x = middle(column.getBoundingClientRect(), "x", "width"), y = middle(row.getBoundingClientRect(), "y", "height");
        const covers = ({ left, right, top, bottom }) => left <= x && x <= right && top <= y && y <= bottom;
        return cells.find((cell) => covers(cell.getBoundingClientRect())).textContent.replace(/\\s+/g, " ").trim();
    }).join("\\t")).join("\\n")`;

async function wideTables() {
    fs.writeFileSync(path.join(directory, "wide.ini"), WIDE);
    await open(path.join(directory, "wide.ini"));
    const tables = await browser.run(`for (const details of document.querySelectorAll("section > details")) details.open = true;
        return [...document.querySelectorAll("figure.table")].map((figure) => ({ saved: tableText(figure),
            seen: ((table) => { ${AS_SEEN} })($("table", figure)), note: $(".note", figure)?.textContent.replace(/\\s+/g, " ").trim() ?? "",
            isHigh: !!$("[rowspan]", figure) }))`);
    const wrong = tables.filter(({ saved, seen, note }) => !saved.replaceAll("\t'", "\t").startsWith(seen) || !saved.includes(note.replace(/^".*/, (quoted) => quoted.replaceAll('"', '""'))));
    result(!wrong.length && tables.some((table) => table.isHigh && table.note),
        "a copied heading stands above its column, and the notes follow", JSON.stringify(wrong));

    const ends = await browser.run(`return [...document.querySelectorAll("figure.table table")].map((table, i) =>
        [...[...table.rows].at(-1).cells].at(-1).textContent = "end" + i + "x")`);
    const { data } = await browser.command("Page.printToPDF", { paperWidth: 8.27, paperHeight: 11.69 });
    if (process.env.KEEP) fs.writeFileSync(path.join(process.env.KEEP, "wide.pdf"), data, "base64");
    const printed = spawnSync("pdftotext", ["-", "-"], { input: Buffer.from(data, "base64"), encoding: "utf8" }).stdout;
    result(ends.every((end) => printed.includes(end)), "each printed table keeps its last column", ends.filter((end) => !printed.includes(end)));
}

async function deadSource() {
    fs.writeFileSync(path.join(directory, "source.ini"), `${CHAIN}publications = 10\n[failure f]\nkind = crash\nnodes = 0\nat = 4.5 s\n`);
    await open(path.join(directory, "source.ini"));
    const [note, counts] = await browser.run(`return ["#run-note", ".counts"].map((part) => $(part).textContent.replace(/\\s+/g, " "))`);
    const [, number, second] = /Publication (\d) \(at (\d) s\)\. The source was down/.exec(note) ?? [];
    result(number >= 5 && number === second && counts.startsWith("0 reached"), "the replay shows that the source was down", `${note} ${counts}`);
}

/* The source needs 4 s for its four copies, and crashes before. */
async function dyingSource() {
    fs.writeFileSync(path.join(directory, "dying.ini"), `${CHAIN.replace("arity = 1", "arity = 4")}publications = 1\nsize = 125 kB
[failure f]\nkind = crash\nnodes = 0\nat = 2.05 s\n`);
    await open(path.join(directory, "dying.ini"), "--set", "network.upload=1 Mbit/s");
    const counts = await browser.run(`return $(".counts").innerText.replace(/\\s+/g, " ")`);
    result(/cut off 1 crashed meanwhile$/.test(counts), "a source that crashes while it sends is counted", counts);
}

/* Gossip misses some nodes without any failure.  But no node behind the partition could have got a copy. */
async function gossipAndPartition() {
    fs.writeFileSync(path.join(directory, "halves.ini"), `[network]\nlatency = uniform(10 ms, 100 ms)\n[overlay]\nkind = complete\nnodes = 40
[protocol]\nkind = gossip\nfanout = 2\n[workload w]\nkind = publish\ninterval = 500 ms\nduration = 20 s
[failure cut]\nkind = partition\nnodes = 20..39\nat = 5.2 s\nuntil = 12.2 s\n`);
    await open(path.join(directory, "halves.ini"));
    const reasons = await browser.run("return Array.from({ length: 20 }, (_, n) => panels[0].overlay.story(20 + n)[0])");
    result(reasons.every((reason) => /partition|failure cut/.test(reason)), "each node behind a partition has it as its reason", reasons);
}

async function rollingRestart() {
    await open(path.join(scenarios, "failures", "rolling-restart.ini"), "--set", "overlay.nodes=12", "--replications", "2");
    const method = await browser.run(`return $("#section-method").textContent`);
    result(/further from 0 is widened/.test(method), "the method says that the intervals of differences are widened", method);

    const html = fs.readFileSync(path.join(directory, "rolling-restart.html"), "utf8"), fonts = html.match(/<svg [^>]*role="img"[^>]*>/g);
    result(fonts.every((tag) => tag.split("font-family=").length === 2), "each figure names its fonts once", fonts);

    const [height, lowest] = await browser.run(`const svg = chartPicture($(".hero"), "title"), chart = $("svg", svg);
        return [+svg.getAttribute("height"), +chart.getAttribute("y") + Math.max(...[...chart.querySelectorAll("text")].map((e) => +e.getAttribute("y")))]`);
    result(height - lowest < 30, "a saved chart ends below its axis", [height, lowest]);

    const field = await browser.run(`return fieldOf(el(null, "p", {}, '"=1" is a name'))`);
    result(field === '"""=1"" is a name"', "a copied text keeps its quotation marks", field);
    await browser.keep("rolling");
}

/* The pause holds one publication of 60 at node 1 for 400 ms more, so the last node gets it after 800 ms.  The crash costs
 * 12 of 240 deliveries in another window, whose p99 is lower. */
async function goals() {
    fs.writeFileSync(path.join(directory, "goals.ini"), `${CHAIN}publications = 60
[failure hold]\nkind = pause\nnodes = 1\nat = 10 s\nuntil = 10.5 s\n[failure away]\nkind = crash\nnodes = 3\nat = 39.5 s\nrecover-after = 6 s
[expect fast]\nmetric = latency_p99_ms\nop = le\nvalue = 500 ms\n[expect complete]\nmetric = delivery_ratio_all\nop = ge\nvalue = 100 %
[variant one]\n[variant other]\n`);
    await open(path.join(directory, "goals.ini"));
    const tables = await browser.run(`return [...document.querySelectorAll("figure.table")].map((figure) => figure.textContent.replace(/\\s+/g, " "))`);
    const [verdicts, main] = [/all goals/, /messages sent/].map((heading) => tables.find((table) => heading.test(table)));
    result([verdicts, main].every((table) => /800/.test(table)), "the goal and the main table have one p99 for the worst 10 s", [verdicts, main]);
    result(/95\.0.*"All members" includes those that were down/.test(verdicts), "the table of goals explains the ratio of all members", verdicts);
}

async function labelsOfRows() {
    fs.writeFileSync(path.join(directory, "rows.ini"), `${WIDE}[sweep]\nfailure.outage.fraction = 10 %, 20 %\n`);
    await open(path.join(directory, "rows.ini")), await browser.size(400, 800);
    const seen = await browser.run(`const box = [...document.querySelectorAll(".table .scroll")].find((e) => e.scrollWidth > 1.2 * e.clientWidth);
        const [first, second] = $("tbody tr", box).cells;
        box.scrollLeft = box.scrollWidth, first.scrollIntoView({ block: "center" }), box.scrollLeft = box.scrollWidth;
        return [first, second].map((cell) => cell.getBoundingClientRect()).map(({ x, y }) => document.elementFromPoint(x + 3, y + 3)?.textContent)`);
    result(/^10\s%,(tree|mesh)$/.test(seen), "on a phone, a scrolled table keeps all labels of its rows", seen);
    await browser.keep("rows-phone");
}

/* The last node is down from 2.5 s to 6.5 s, and then asks for what it has missed. */
async function catchUp() {
    const recovering = CHAIN.replace("kind = tree", "kind = tree\nrepair = grandparent\nrecover = yes");
    fs.writeFileSync(path.join(directory, "restart.ini"),
        `${recovering}publications = 15\n[failure f]\nkind = crash\nnodes = 4\nat = 2.5 s\nrecover-after = 4 s\n`);
    await open(path.join(directory, "restart.ini"));
    const words = await tooltipOf(4);
    result(/down when it was published catches up after [\d.]+ s/.test(words), "a node that was down tells when it catches up", words);
}

(async () => {
    await browser.start(path.join(directory, "profile"));
    try {
        for (const check of [partition, deadline, overload, senders, racks, wideTables, deadSource, dyingSource, gossipAndPartition,
            rollingRestart, goals, labelsOfRows, catchUp]) await check();
        const said = await browser.ask("POST", "/se/log", { type: "browser" });
        result(!said.length, "the console is empty", JSON.stringify(said));
    } finally {
        await browser.stop();
    }
    done();
})().catch((error) => { console.log(`Bail out! ${error.stack}`); process.exit(1); });
