// The sections of the administration page for the storage forecast, and for usage and cost.

import { errorMessage } from "../api/request.js";
import { h } from "../base/dom.js";
import { sizeText } from "../base/format.js";
import { locale, numberText, plural, t } from "../base/messages.js";
import { svgElement } from "./activity-charts.js";
import { table } from "./table.js";
import { api } from "../api/client.js";

const dayLength = 86_400_000;
const forecastDayCount = 90;
const groupings = { user: t("User"), team: t("Team drive"), group: t("Group") };

/** @param {Intl.DateTimeFormatOptions} options */
function dateText(date, options = { dateStyle: "medium" }) {
    return new Date(date).toLocaleDateString(locale, { ...options, timeZone: "UTC" });
}

export function usageSections() {
    const element = h("div.panel-sections", {});
    const note = (text) =>
        h("section", {}, h("h2", {}, t("Usage and cost")), h("p.hint", {}, text));
    api("GET", "admin/forecast").then((forecast) => {
        if (forecast.history.length === 0) {
            return element.append(
                note(t("Nothing has been measured yet. That happens every hour.")),
            );
        }
        element.append(forecastSection(forecast), reportSection(forecast.history));
    }, (error) => {
        element.append(note(errorMessage(error)));
    });
    return element;
}

function forecastSection({ bytes_per_day: growth, thresholds, history }) {
    const card = (title, value, isUrgent) =>
        h(
            isUrgent ? "div.card.level-warning" : "div.card",
            {},
            h("h3", {}, title),
            h("p.card-value", {}, value),
            isUrgent && h("p.hint", {}, t("Add disk space soon.")),
        );
    const thresholdCard = ({ percent, days, date }) => {
        const never = growth === null ? t("Unknown") : t("Not within 10 years");
        const value = days === 0 ? t("Already") : date ? dateText(date) : never;
        return card(t("Disks {percent}% full", { percent }), value, date !== null && days <= 30);
    };
    const growthText = t("{size} a day", {
        size: (growth < 0 ? "−" : "") + sizeText(Math.abs(growth)),
    });
    const sizeOrDash = (size) => size === null ? "–" : sizeText(size);
    const days = history.toReversed().map((day) => [
        dateText(day.date),
        ...[day.bytes, day.disk_bytes, day.capacity].map(sizeOrDash),
    ]);
    return h(
        "section",
        {},
        h("div.chart-heading", {}, h("h2", {}, t("Storage forecast"))),
        h(
            "div.cards",
            {},
            card(t("Growth"), growth === null ? t("Known after 3 days") : growthText, false),
            thresholds.map(thresholdCard),
        ),
        h(
            "div.cards",
            {},
            diskChart(history.filter((day) => day.capacity !== null), growth),
            lineChart(t("Size of all drives"), [[
                t("Files and versions"),
                points(history, "bytes"),
            ]]),
        ),
        h(
            "details",
            {},
            h("summary", {}, t("Daily values")),
            table(
                t("Daily values"),
                [t("Day"), t("All drives"), t("On disks"), t("Capacity")],
                days,
            ),
        ),
    );
}

function points(days, field) {
    return days.map((day) => [Date.parse(day.date), day[field]]);
}

function diskChart(days, growth) {
    if (days.length === 0) return null;
    const [used, capacity] = [points(days, "disk_bytes"), points(days, "capacity")];
    const [time, size] = used.at(-1);
    const end = time + forecastDayCount * dayLength;
    const trend = [];
    if (growth !== null) {
        trend.push([time, size], [end, Math.max(0, size + growth * forecastDayCount)]);
        capacity.push([end, capacity.at(-1)[1]]);
    }
    return lineChart(t("Disk usage, with all replicas"), [
        [t("Used"), used],
        [plural(forecastDayCount, "In {count} day", "In {count} days"), trend],
        [t("Capacity"), capacity],
    ]);
}

// Each line has a label and points [time, size]. The legend shows each line's last size.
function lineChart(title, lines) {
    const all = lines.flatMap(([, line]) => line);
    const times = all.map(([time]) => time);
    const [start, end] = [Math.min(...times), Math.max(...times)];
    const highest = Math.max(1, ...all.map(([, size]) => size));
    const [first, last] = [0, -1].map((index) => {
        const [time, size] = lines[0][1].at(index);
        return t("{size} on {date}", { size: sizeText(size), date: dateText(time) });
    });
    const plot = svgElement("svg", {
        class: "chart-plot",
        viewBox: "0 0 100 100",
        preserveAspectRatio: "none",
        role: "img",
        "aria-label": t("{title}: from {first} to {last}", { title, first, last }),
    });
    const legend = lines.map(([label, line], index) => {
        if (line.length === 0) return null;
        const path = line.map(([time, size]) =>
            `${100 * (time - start) / (end - start || 1)} ${100 * (1 - size / highest)}`
        );
        const d = `M${path.join("L")}h${start === end ? 100 : 0}`;
        plot.prepend(svgElement("path", { class: `chart-line-${index}`, d }));
        return h(`li.chart-line-${index}`, {}, `${label}: ${sizeText(line.at(-1)[1])}`);
    });
    const axis = [start, end].map((time) => h("span", {}, dateText(time)));
    return h(
        "div.card",
        {},
        h("h3", {}, title),
        h("p.hint", { "aria-hidden": true }, sizeText(highest)),
        plot,
        h("p.hint.chart-axis", { "aria-hidden": true }, axis),
        h("ul.chart-legend", {}, legend),
    );
}

function reportSection(history) {
    const picker = (label, options) =>
        h(
            "select",
            { "aria-label": label, onchange: () => load() },
            options.map(([value, title]) => h("option", { value }, title)),
        );
    const months = [...new Set(history.map(({ date }) => date.slice(0, 7)))].reverse();
    const month = picker(
        t("Month"),
        months.map((value) => [value, dateText(value, { month: "long", year: "numeric" })]),
    );
    const grouping = picker(t("Show usage by"), Object.entries(groupings));
    const link = h("a.command.outlined", { download: "" }, t("Download CSV"));
    const summary = h("p.hint", { "aria-live": "polite" });
    const rows = h("div", {});
    const currentQuery = () => `?by=${grouping.value}&month=${month.value}`;

    async function load() {
        const query = currentQuery();
        link.href = `/api/v1/admin/usage/export${query}`;
        try {
            const report = await api("GET", `admin/usage${query}`);
            if (query !== currentQuery()) return; // a newer request is running
            summary.textContent = summaryText(report);
            rows.replaceChildren(reportTable(report));
        } catch (error) {
            summary.textContent = errorMessage(error);
            rows.replaceChildren();
        }
    }

    load();
    return h(
        "section",
        {},
        h(
            "div.chart-heading",
            {},
            h("h2", {}, t("Usage and cost")),
            h("div.usage-filters", {}, grouping, month, link),
        ),
        summary,
        rows,
    );
}

function summaryText({ total, price, currency, rows, row_count: count }) {
    const cost = Number(price) > 0
        ? t("They have cost {cost} {currency}, at {price} {currency} per GB and month.", {
            cost: total.cost,
            currency,
            price,
        })
        : t("To see costs, set a price with “cairn admin settings set cost.per-gb-month 0.02”.");
    const rest = count > rows.length
        ? " " + t("The CSV file has all {count} rows.", { count })
        : "";
    return `${t("All drives hold {size}.", { size: sizeText(total.bytes) })} ${cost}${rest}`;
}

function reportTable({ by, rows, currency }) {
    const largest = Math.max(1, ...rows.map(({ bytes }) => bytes));
    const sizeWithBar = (size) => {
        const bar = svgElement("svg", { class: "usage-bar", "aria-hidden": true });
        bar.append(svgElement("rect", { width: `${100 * size / largest}%`, height: 4, rx: 2 }));
        return h("div.disk-usage", {}, sizeText(size), bar);
    };
    return table(
        t("Usage and cost"),
        [
            groupings[by],
            t("Size"),
            t("Items"),
            t("Served from drive"),
            t("Downloaded"),
            t("Cost ({currency})", { currency }),
        ],
        rows.map((row) => [
            row.name,
            sizeWithBar(row.bytes),
            numberText(row.items),
            sizeText(row.bytes_served),
            sizeText(row.bytes_downloaded),
            row.cost,
        ]),
    );
}
