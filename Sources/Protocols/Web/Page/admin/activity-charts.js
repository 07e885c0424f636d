// Charts of one node's requests, latency and disk space, from `GET admin/history`.
import { errorMessage } from "../api/request.js";
import { h } from "../base/dom.js";
import { sizeText } from "../base/format.js";
import { locale, numberText, t } from "../base/messages.js";
import { api } from "../api/client.js";

const minute = 60_000;
const chartPeriods = {
    hour: { title: t("Last hour"), start: t("1 hour ago"), minuteCount: 60 },
    day: { title: t("Last day"), start: t("24 hours ago"), minuteCount: 24 * 60 },
};
const plotWidth = 300;
const plotHeight = 100;

// Each line of a chart has a label and the sample field that it plots. The first line is the main
// one.
const chartKinds = [
    {
        title: t("Requests per minute"),
        format: numberText,
        lines: [[t("All"), "requests"], [t("Rate-limited"), "throttled"], [t("Failed"), "failed"]],
    },
    {
        title: t("Response time"),
        format: (microseconds) =>
            `${
                Number((microseconds / 1000).toPrecision(2)).toLocaleString(locale, {
                    useGrouping: false,
                    maximumFractionDigits: 4,
                })
            } ms`,
        lines: [[t("Typical"), "latency_p50_us"], [t("Slowest 1%"), "latency_p99_us"]],
    },
    {
        title: t("Disk space"),
        format: sizeText,
        lines: [[t("Used"), "bytes"], [t("Free"), "bytes_free"]],
    },
];

// Returns the section, and a function that reloads it.
export function activityCharts() {
    const charts = h("div.cards", {});
    const note = h("p.hint", {});
    const picker = h(
        "select",
        { "aria-label": t("Period of the charts"), onchange: () => refresh() },
        Object.entries(chartPeriods).map(([value, { title }]) => h("option", { value }, title)),
    );
    const element = h(
        "section",
        { hidden: true },
        h("div.chart-heading", {}, h("h2", {}, t("Load")), picker),
        note,
        charts,
    );
    async function refresh() {
        const period = picker.value;
        try {
            const { node, samples } = await api("GET", `admin/history?period=${period}`);
            if (period !== picker.value) return; // a newer request is running
            note.textContent = t(
                "Measured on the server that shows this page (node {node}) since it started.",
                { node },
            );
            charts.replaceChildren(
                ...chartKinds.map((kind) => chart(kind, samples, chartPeriods[period])),
            );
            element.hidden = false;
        } catch (error) {
            if (error.status === 403) return element.remove(); // the status section shows this error
            note.textContent = errorMessage(error);
            element.hidden = false;
        }
    }
    return { element, refresh };
}

function chart({ title, format, lines }, samples, { start, minuteCount }) {
    const highest = Math.max(
        1,
        ...lines.flatMap(([, field]) => samples.map((sample) => sample[field] ?? 0)),
    );
    const plot = svgElement("svg", {
        class: "chart-plot",
        viewBox: `0 0 ${plotWidth} ${plotHeight}`,
        preserveAspectRatio: "none",
        role: "img",
        "aria-label": t("{title} since {start}, at most {value}", {
            title,
            start,
            value: format(highest),
        }),
    });
    const legend = lines.map(([label, field], index) => {
        const d = linePath(samples, field, highest, minuteCount);
        plot.prepend(svgElement("path", { class: `chart-line-${index}`, d }));
        const latest = samples.findLast((sample) => sample[field] !== null)?.[field];
        return h(
            `li.chart-line-${index}`,
            {},
            `${label}: ${latest === undefined ? "–" : format(latest)}`,
        );
    });
    return h(
        "div.card",
        {},
        h("h3", {}, title),
        h("p.hint", { "aria-hidden": true }, format(highest)),
        plot,
        h(
            "p.hint.chart-axis",
            { "aria-hidden": true },
            h("span", {}, start),
            h("span", {}, t("now")),
        ),
        h("ul.chart-legend", {}, legend),
    );
}

// Returns SVG path data. Minutes without a value are gaps, and a single value is a dot.
function linePath(samples, field, highest, minuteCount) {
    const end = Date.parse(samples.at(-1)?.time);
    let previous;
    return samples.filter((sample) => sample[field] !== null).map((sample) => {
        const time = Date.parse(sample.time);
        const x = plotWidth * (1 - (end - time) / minute / (minuteCount - 1));
        const point = `${x.toFixed(1)} ${(plotHeight * (1 - sample[field] / highest)).toFixed(1)}`;
        const isConnected = time - previous === minute;
        previous = time;
        return isConnected ? `L${point}` : `M${point}h0`;
    }).join("");
}

export function svgElement(tag, attributes) {
    const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    return element;
}
