// Renders the bytes in each storage tier, the space that is saved, and the losses that files survive.
import { h } from "../base/dom.js";
import { countText, sizeText } from "../base/format.js";
import { table } from "./table.js";

// `regions` maps each region's name to its figures.
export function renderTiers(regions = {}) {
    return Object.entries(regions).flatMap(([name, tiers], _, all) =>
        section(all.length > 1 ? `Storage tiers in region ${name}` : "Storage tiers", tiers)
    );
}

// A region that has only uncompressed replicas gets no section.
function section(title, tiers) {
    if (tiers.coding === "off" && tiers.saved_bytes === 0) return [];
    const fragments = tiers.coding === "off" ? "Fragments" : `Fragments (${tiers.coding})`;
    return [
        h("h2", {}, title),
        h("p.hint", {}, `${sizeText(tiers.saved_bytes)} of disk space saved. ${lossText(tiers)}`),
        ...tiers.obstacles.map((obstacle) => h("p.hint", {}, `Waiting: ${obstacle}`)),
        table(title, ["Tier", "Stored as", "Data", "On the nodes"], [
            ["Hot", "Copies", sizeText(tiers.hot_bytes), sizeText(tiers.hot_bytes_stored)],
            ["Warm", fragments, sizeText(tiers.warm_bytes), sizeText(tiers.warm_bytes_stored)],
            ["Cold", "Objects in an S3 store", sizeText(tiers.cold_bytes), "–"],
        ]),
    ];
}

function lossText({ survives: { nodes, zone }, verified: isVerified }) {
    if (nodes === 0) return "Files may not survive the loss of a node.";
    const zoneText = { true: " or a zone", false: " but no zone" }[zone] ?? "";
    const condition = isVerified ? "" : ", once all chunks are checked and repaired";
    return `Files survive the loss of ${countText(nodes, "node")}${zoneText}${condition}.`;
}
