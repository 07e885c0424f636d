// Renders the bytes in each storage tier, the space that is saved, and the losses that files survive.
import { h } from "../base/dom.js";
import { sizeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { table } from "./table.js";

// `regions` maps each region's name to its figures.
export function renderTiers(regions = {}) {
    return Object.entries(regions).flatMap(([name, tiers], _, all) =>
        section(
            all.length > 1 ? t("Storage tiers in region {name}", { name }) : t("Storage tiers"),
            tiers,
        )
    );
}

// A region that has only uncompressed replicas gets no section.
function section(title, tiers) {
    if (tiers.coding === "off" && tiers.saved_bytes === 0) return [];
    const fragments = tiers.coding === "off"
        ? t("Fragments")
        : t("Fragments ({coding})", { coding: tiers.coding });
    return [
        h("h2", {}, title),
        h(
            "p.hint",
            {},
            t("{size} of disk space saved.", { size: sizeText(tiers.saved_bytes) }),
            ` ${lossText(tiers)}`,
        ),
        ...tiers.obstacles.map((obstacle) =>
            h("p.hint", {}, t("Waiting: {obstacle}", { obstacle }))
        ),
        table(title, [t("Tier"), t("Stored as"), t("Data"), t("On the nodes")], [
            [t("Hot"), t("Copies"), sizeText(tiers.hot_bytes), sizeText(tiers.hot_bytes_stored)],
            [t("Warm"), fragments, sizeText(tiers.warm_bytes), sizeText(tiers.warm_bytes_stored)],
            [t("Cold"), t("Objects in an S3 store"), sizeText(tiers.cold_bytes), "–"],
        ]),
    ];
}

function lossText({ survives: { nodes, zone }, verified: isVerified }) {
    if (nodes === 0) return t("Files may not survive the loss of a node.");
    const nodeCount = plural(nodes, "{count} node", "{count} nodes");
    const loss = {
        true: t("{nodes} or a zone", { nodes: nodeCount }),
        false: t("{nodes} but no zone", { nodes: nodeCount }),
    }[zone] ?? nodeCount;
    return isVerified
        ? t("Files survive the loss of {loss}.", { loss })
        : t("Files survive the loss of {loss}, once all chunks are checked and repaired.", {
            loss,
        });
}
