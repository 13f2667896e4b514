/* Buttons that save a figure of `banyan plot`, or its data, from a page. */
"use strict";

function download(name, blob) {
    const link = el(null, "a", { download: name, href: URL.createObjectURL(blob) });
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60e3);
}

/* Draws the SVG with 300 dots per inch. */
function savePng(name, svg, text) {
    const image = new Image(), { width, height } = svg.viewBox.baseVal;
    const canvas = el(null, "canvas", { width: Math.round(width * 300 / 96), height: Math.round(height * 300 / 96) });
    image.addEventListener("load", () => {
        canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
        canvas.toBlob((blob) => download(name, blob));
    });
    image.src = `data:image/svg+xml,${encodeURIComponent(text)}`;
}

for (const figure of document.querySelectorAll("figure[data-table]")) {
    const { name, table } = figure.dataset, svg = $("svg", figure), box = el(figure, "p", { class: "save" }, "Save: ");
    const text = () => new XMLSerializer().serializeToString(svg);
    const bytes = () => Uint8Array.from(atob(table), (c) => c.charCodeAt(0));
    const ways = {
        SVG: () => download(`${name}.svg`, new Blob([text()], { type: "image/svg+xml" })),
        PNG: () => savePng(`${name}.png`, svg, text()),
        data: () => download(`${name}.tsv`, new Blob([bytes()], { type: "text/tab-separated-values" })),
    };
    for (const [word, save] of Object.entries(ways))
        el(box, "button", { type: "button", "aria-label": `save ${name}: ${word}` }, word).addEventListener("click", save);
}
