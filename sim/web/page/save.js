/* Buttons that save a chart, a table, or a figure of `banyan plot` and its data, from a page. */
"use strict";

function download(name, blob) {
    const link = el(null, "a", { download: name, href: URL.createObjectURL(blob) });
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60e3);
}

const DOTS_PER_INCH = 300, PIXELS_PER_INCH = 96, MM_PER_INCH = 25.4;

function crc32(bytes) {
    let crc = ~0;
    for (const byte of bytes) {
        crc ^= byte;
        for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? crc >>> 1 ^ 0xedb88320 : crc >>> 1;
    }
    return ~crc >>> 0;
}

/* Returns the PNG with the chunk pHYs, from which other programs take its size on paper. */
function withResolution(png) {
    const HEADER = 33, PER_METRE = Math.round(1000 * DOTS_PER_INCH / MM_PER_INCH);  // HEADER: the signature and IHDR
    const word = (value) => [24, 16, 8, 0].map((shift) => value >>> shift & 255);
    const data = [...word(PER_METRE), ...word(PER_METRE), 1], body = [...new TextEncoder().encode("pHYs"), ...data];
    const chunk = Uint8Array.from([...word(data.length), ...body, ...word(crc32(body))]);
    return new Blob([png.slice(0, HEADER), chunk, png.slice(HEADER)], { type: png.type });
}

/* Draws the SVG in the size that it has on paper. */
function savePng(name, svg, text) {
    const image = new Image(), { width, height } = svg.viewBox.baseVal;
    const zoom = DOTS_PER_INCH / PIXELS_PER_INCH * (svg.width.baseVal.value || width) / width;
    const canvas = el(null, "canvas", { width: Math.round(width * zoom), height: Math.round(height * zoom) });
    image.addEventListener("load", () => {
        canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
        canvas.toBlob((blob) => download(name, withResolution(blob)));
    });
    image.src = `data:image/svg+xml,${encodeURIComponent(text)}`;
}

/* Adds a control below a figure or table, which unfolds a button for each of the `ways`. */
function addSaving(figure, name, ways, heading = "Save") {
    const box = el(figure, "details", { class: "save" });
    el(box, "summary", {}, heading);
    for (const [word, save] of Object.entries(ways))
        el(box, "button", { type: "button", "aria-label": `save ${name}: ${word}` }, word).addEventListener("click", save);
}

/* The ways to save the SVG element that picture() returns. */
function imageWays(name, picture) {
    const text = (svg) => new XMLSerializer().serializeToString(svg);
    return {
        SVG: () => download(`${name}.svg`, new Blob([text(picture())], { type: "image/svg+xml" })),
        PNG: () => { const svg = picture(); savePng(`${name}.png`, svg, text(svg)); },
    };
}

const saveData = (name, table) => download(`${name}.tsv`, new Blob([table], { type: "text/tab-separated-values" }));

/* Gives `copy` the look of `original` as attributes, because a file has no style sheet.  Removes the marks of the
 * viewer's choice. */
function copyLook(original, copy) {
    const style = getComputedStyle(original), ofText = ["font-family", "font-size", "font-weight", "paint-order"];
    copy.removeAttribute("style"), copy.removeAttribute("class");
    for (const key of ["fill", "stroke", "stroke-width", "stroke-linejoin", ...copy.matches("text") ? ofText : []])
        copy.setAttribute(key, style.getPropertyValue(key).replace("rgba(0, 0, 0, 0)", "none"));
    const copies = [...copy.children];
    [...original.children].forEach((child, i) => child.matches(".choice") ? copies[i].remove() : copyLook(child, copies[i]));
}

/* Returns the chart of a figure as it is now, with a title and the texts of its axis, as an SVG of its own. */
function chartPicture(figure, title) {
    const EDGE = 12, HEAD = 36, charts = [...figure.querySelectorAll(".chart > svg")], frame = charts[0].getBoundingClientRect();
    const below = [...figure.querySelectorAll(".axis span, .what")].filter((e) => e.textContent && e.style.visibility !== "hidden");
    const width = frame.width + 2 * EDGE, page = getComputedStyle(document.body);
    const height = Math.max(...[...charts, ...below].map((e) => e.getBoundingClientRect().bottom)) - frame.top + HEAD + EDGE;
    const svg = el(null, "svg", { width, height, viewBox: `0 0 ${width} ${height}`, "font-family": page.fontFamily });
    el(svg, "rect", { width, height, fill: page.getPropertyValue("--paper") });
    el(svg, "text", { x: EDGE, y: 2 * EDGE, "font-size": Math.min(15, 1.8 * frame.width / title.length), "font-weight": 640,
        fill: page.color }, title);
    for (const chart of charts) {
        const copy = svg.appendChild(chart.cloneNode(true)), y = HEAD + chart.getBoundingClientRect().top - frame.top;
        copyLook(chart, copy);
        for (const [key, value] of Object.entries({ x: EDGE, y, overflow: "visible" })) copy.setAttribute(key, value);
    }
    for (const text of below) {
        const box = text.getBoundingClientRect(), { fontSize } = getComputedStyle(text);
        el(svg, "text", { x: box.left + box.width / 2 - frame.left + EDGE, y: box.bottom - 6 - frame.top + HEAD,
            "text-anchor": "middle", "font-size": fontSize, fill: page.getPropertyValue("--soft") }, text.textContent);
    }
    return svg;
}

/* A file is white, also if the page is dark. */
function onPaper(draw) {
    document.documentElement.classList.add("paper");
    const picture = draw();
    document.documentElement.classList.remove("paper");
    return picture;
}

function addChartSaving(figure, title) {
    const name = title.toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join("-") ?? "chart";
    addSaving(figure, name, imageWays(name, () => onPaper(() => chartPicture(figure, title))));
}

/* A text that a spreadsheet would calculate gets an apostrophe.  One that begins with a quotation mark is quoted, or the
 * spreadsheet would remove that mark. */
function fieldOf(element) {
    const text = element.textContent.replace(/\s+/g, " ").trim();
    return text.startsWith('"') ? `"${text.replaceAll('"', '""')}"` : text.replace(/^(?=[=@]|[+-](?![\d.,]*( |$)))/, "'");
}

/* Returns the cells of a figure's table with tabs between them, and then its notes.  Each column of a wide cell repeats
 * its text, and so does each row of a high one. */
function tableText(figure) {
    const { rows } = $("table", figure), grid = [...rows].map(() => []);
    for (const [top, row] of [...rows].entries())
        for (const cell of row.cells) {
            let left = 0;
            while (left in grid[top]) left++;
            for (const line of grid.slice(top, top + cell.rowSpan))
                for (let i = 0; i < cell.colSpan; i++) line[left + i] = fieldOf(cell);
        }

    const notes = [...figure.querySelectorAll(".note")].map(fieldOf);
    return [...grid.map((line) => line.join("\t")), ...notes.length ? ["", ...notes] : []].map((line) => `${line}\n`).join("");
}

for (const figure of document.querySelectorAll("figure[data-name]")) {
    const { name } = figure.dataset, table = atob($("[data-table]", figure).dataset.table);
    const hasRows = table.trim().includes("\n");            /* a drawing can have only a header */
    const data = () => saveData(name, Uint8Array.from(table, (c) => c.charCodeAt(0)));
    addSaving(figure, name, { ...imageWays(name, () => $("svg", figure)), ...hasRows && { data } });
}

for (const figure of document.querySelectorAll("figure.table")) {
    const name = figure.id || "table", text = () => tableText(figure);
    const copy = { Copy: ({ target }) => navigator.clipboard.writeText(text()).then(() => { target.textContent = "Copied"; }) };
    addSaving(figure, name, { ...navigator.clipboard && copy, data: () => saveData(name, text()) }, "Copy or save");
}
