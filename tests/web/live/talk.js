// SPDX-License-Identifier: GPL-3.0-or-later
// Drives the live page for calls and queues; usage: node talk.js DIRECTORY BANYAN SCENARIOS
"use strict";
const path = require("path");
const { Browser, result, done } = require("../page/browser.js");
const { visit } = require("./visit.js");
const [directory, banyan, scenarios] = process.argv.slice(2), browser = new Browser(path.join(directory, "driver.log"));

const text = (selector) => browser.run(`return [...document.querySelectorAll(arguments[0])].map((e) => e.textContent).join("|").replace(/\\s/g, " ")`, selector);

async function shows(selector, pattern, name) {
    const found = await text(selector);
    result(pattern.test(found), name, found);
}

/* Runs a script in the page, and waits for the answer of the server. */
async function act(script) {
    await browser.run(`window.before = talk.runs, complain(""); ${script}`);
    await browser.comes(`talk.runs !== before || $("#problem").textContent`);
    await browser.settle();
}
const chooseKind = (kind) => browser.run(`$("#kind").value = "${kind}", $("#kind").dispatchEvent(new Event("change"))`);
const clear = () => act(`$("#repair").click()`);
const restoreLast = (seconds) => act(`$("#failures li:last-child input").value = ${seconds}, $("#failures li:last-child .restore").click()`);

async function fail(kind, target, seconds) {
    await chooseKind(kind);
    await act(`$("#target").value = "${target}", $("#at").value = ${seconds}, $("#break").click()`);
}

async function fits(name) {
    await browser.keep(name);
    await browser.size(400, 1400);
    result(await browser.run("return document.scrollingElement.scrollWidth <= 400"), `${name}: the page fits a phone`, "");
    await browser.keep(`${name}-phone`);
    await browser.size(1280, 720);
}

/* A binary tree with the server on node 0 and the client on node 14.  The one call has a deadline of 10 s. */
async function serverCrash() {
    await shows("#without", /^$/, "no note names the figures and goals of the scenario");
    await shows("#failures p", /^node 0.* at 300 ms, restored at 2.3 s\. $/, "the failure of the scenario is listed");
    await chooseKind("host-crash"), await shows("#target option", /^n0 \(server\)\|n14 \(client\)\|n1\|/, "hosts have the names of their processes");
    await chooseKind("link-down");
    const links = await browser.run(`return [...$("#target").options].map((option) => option.value)`);
    result(String(links) === String(Array.from({ length: 14 }, (_, i) => `${i >> 1}-${i + 1}`)), "the menu has the links of the tree", links);
    await fits("server-crash");

    await restoreLast(100);
    await shows("#failures b", /after that of the run, at 60 s/, "the page says that a restore comes too late");
    await browser.run(`$("#keep").click()`), await browser.comes(`$("#dialog").open`);
    await shows("#dialog p", /repeats these runs/, "the dialog speaks of runs"), await browser.run(`$("#dialog").close()`);

    await restoreLast(20);
    await shows(".totals", /0 of 1 call completed; timed out: 1/, "a failure of the scenario can get another end");
    await clear(), await fail("host-crash", "n0", .3);
    await shows(".totals", /0 of 1 call completed/, "the call fails while the host stays down");
    await fail("host-crash", "n0", 1);
    await shows("#failures li:last-child", /down already/, "the page says that a host is down already");
    await act(`$("#failures li:last-child .remove").click()`), await restoreLast(2);
    await shows(".totals", /1 of 1 call completed/, "after a restore, the call succeeds");
    await shows(".sequence text", /host down\|for 1.7 s/, "and the chart shows the end of the failure");

    await fail("process-crash", "server", 100);
    await shows("#failures li:last-child", /does not happen.* ends at 60 s/, "the page says that a time is after the run");
    await fail("process-crash", "server", 30);
    await shows("#failures li:last-child", /chart ends at/, "or after the last packet");
    await act(`send({ do: "break", kind: "process-crash", target: "nobody", at: 0 })`);
    await shows("#problem", /nobody/, "an invalid failure gets an error");
    await act(`send({ do: "look" })`);
    result(await browser.run(`return $("#failures").children.length === 3`), "and is not kept", await text("#failures p"));
}

/* One call per second from 1 s on, and one message per second from 0 s on.  A call waits for 5 s. */
async function callsAndQueues() {
    await shows(".run:first-of-type .sequence text", /DEADLINE_EXCEEDED\|and 5 more times/, "the chart counts the six calls that fail from 65 to 70 s");
    await fits("calls-and-queues");

    await clear(), await fail("host-crash", "n0", 5);
    await shows(".run:first-of-type .totals li", /^caller: 4 of 100 calls completed; timed out: 96\|seller: 5 of 100 messages completed/,
        "the totals count the failed calls");
    const lengths = () => browser.run(`return queueCurves(talk.runs[0]).find(({ name }) => name === "OFFICE@SHOP").points`);
    const growing = (await lengths()).filter(([time]) => time > 5000);
    result(growing.length > 20 && growing.every(([time, length]) => Math.abs(length - Math.min(95, time / 1000 - 5)) <= 1),
        "the queue grows by one message per second, and keeps them", growing);
    await shows(".curves text", /OFFICE@SHOP/, "a chart shows it");
    await browser.keep("queue-grows");

    await restoreLast(50);
    const completed = await browser.run("return completedCurves(talk.runs[0]).map(({ points }) => points.at(-1)[1])");
    result((await lengths()).at(-1)[1] === 0 && Math.abs(completed[0] - 60) <= 1 && completed[1] === 100,
        "after a restore, all messages arrive, but not the calls of 40 s", completed);

    await fail("process-crash", "office", 90);
    await shows(".run:first-of-type .sequence text", /\b90.000 s/, "the chart moves to a later failure");
    await browser.keep("later-failure");
}

/* The process "office" has restart = 0 s. */
async function ownRestart() {
    await clear(), await fail("process-crash", "office", 20), await restoreLast(50);
    await shows(".run:first-of-type .totals li", /^caller: 100 of 100 calls completed/, "a process that restarts at once loses no call");
    await shows("#failures p", /at 20 s, restored at 20 s\. The scenario restarts the process before 50 s/, "the list says why");
    const bands = await browser.run(`return [...document.querySelectorAll(".curves rect")].map((band) => +band.getAttribute("width"))`);
    result(bands.length && bands.every((width) => width === 2), "and the charts draw no outage", bands);

    await clear(), await browser.run(`scrollTo(0, 0), window.sent = 0, socket.send = () => sent++`);
    await browser.run(`for (const detail of [1, 2]) $("#break").dispatchEvent(new MouseEvent("click", { detail }))`);
    result(await browser.run("return sent") === 1, "a double click adds one failure", "");
    await browser.run("document.activeElement.blur()"), await browser.keys(" ");
    result(await browser.comes("scrollY > 0"), "the space bar scrolls", "");
}

async function longRun() {
    await shows("#failures p", /at 10 s, restored at 11 s/, "the list knows that a process restarts by itself");
    const end = await browser.run(`const { failures } = talk.runs[0], [{ name, target }] = failures;
        return periodOf({ failures, events: [[name, 0, "process-crash"]], processes: [[target, 0, 1000, "proc.start"]] }, name).until`);
    const target = await browser.run("return talk.runs[0].failures[0].target");
    result(target && end === 1000, "also if it has crashed before its start", `${target} ${end}`);
    await browser.run(`$(".row button").click()`);
    const part = () => browser.run(`return [$(".part").textContent, $(".sequence").querySelectorAll(".arrow, .fold").length]`);
    const [words, rows] = await part(), spans = (sentences) => sentences.match(/[\d.]+(?=\ss)/g).map(Number), [first, last, from, until] = spans(words);
    result(rows > 50 && rows <= 150, "of many packets, a part is drawn", rows);
    result(first > 0 && first === from && until < last, "the page says which part it has, and which it draws", words);
    await fits("long-run");

    await browser.run(`$(".next").click()`);
    const [later] = await part();
    result(Math.abs(spans(later)[2] - until) < .1 && spans(later)[3] > until, "the next part follows it", later);
}

/* Two clerks do 40 of the 50 orders per second, for 400 s. */
async function oneHost() {
    await shows(".talk", /No packet passes/, "the page says why it has no sequence chart");
    const longest = await browser.run("return talk.runs.map((run) => Math.max(...queueCurves(run)[0].points.map(([, length]) => length)))");
    result(Math.abs(longest[0] - 4000) < 600 && longest[2] < 50, "it has the queue of each variant", longest);
    await fits("one-host");
}

async function crashBeforeStart() {
    const menu = () => browser.run(`return [$("#target").value, ...[...$("#target").options].map((option) => option.value)]`);
    await clear();
    const [, ...before] = await menu();
    await fail("process-crash", before.at(-1), 0);
    result(String(await menu()) === String([before.at(-1), ...before]), "a process that fails before its start stays in the menu", await menu());
}

const tandem = () => shows(".curves text", /q1.*q5|q5.*q1/, "each of several queues has its curve");

const visitLesson = (name, check) => visit(browser, banyan, path.join(scenarios, "ipc", `${name}.ini`), check);

(async () => {
    await browser.start(path.join(directory, "profile"));
    try {
        await browser.size(1280, 720);
        await visitLesson("rpc-server-crash", serverCrash);
        await visitLesson("rpc-against-queues", callsAndQueues);
        await visitLesson("rpc-against-queues", ownRestart);
        await visitLesson("amqp-consumer-crash", longRun);
        await visitLesson("queue-competing-consumers", oneHost);
        await visitLesson("queue-receiver-away", crashBeforeStart);
        await visitLesson("queue-tandem", tandem);
    } finally {
        await browser.stop();
    }
    done();
})().catch((error) => { console.log(`Bail out! ${error.stack}`); process.exit(1); });
