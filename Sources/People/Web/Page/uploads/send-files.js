// Sends the bytes of files: small ones packed together, large ones in chunks.
//
// A chunk is named by its hash. So the server says which ones it lacks, and an upload that begins again sends
// only these.

import { timeOfFile } from "./exif.js";

const packedFileByteCountMax = 256 << 10;
const packByteCountMax = 4 << 20; // the server takes 8 MiB
const packFileCountMax = 1000;
const chunkByteCount = 4 << 20;
// The server takes a list of some 15,000 chunks, so those of very large files are larger.
const largeFileByteCount = 32 * 2 ** 30;

// A file here is { file, name, folder, path }. Splits them into packs of small ones, and others.
export function packFiles(files) {
    const packs = [];
    let byteCount = Infinity;
    for (const item of files.filter(({ file }) => file.size <= packedFileByteCountMax)) {
        byteCount += item.file.size;
        if (byteCount > packByteCountMax || packs.at(-1).length === packFileCountMax) {
            packs.push([]);
            byteCount = item.file.size;
        }
        packs.at(-1).push(item);
    }
    return { packs, others: files.filter(({ file }) => file.size > packedFileByteCountMax) };
}

async function detailsOf({ file, name, folder }) {
    return {
        name,
        size: file.size,
        parent_folder_id: folder,
        modified_at: (await timeOfFile(file)).toISOString(),
        ...(file.type && { mime_type: file.type }),
    };
}

// Gives a result for each file: { file_id }, or { error }. The browser reads the files while it sends them.
export async function sendPack(pack, ask) {
    const details = await Promise.all(pack.map(detailsOf));
    const parts = pack.flatMap((item, place) => [
        `${JSON.stringify(details[place])}\n`,
        item.file,
    ]);
    const { results } = await ask("POST", "files/batch", new Blob(parts));
    return results;
}

async function hashOf(blob) {
    const digest = await crypto.subtle.digest("SHA-256", await blob.arrayBuffer());
    return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join(
        "",
    );
}

// `onsent` is told of bytes that are on the server. `ask` limits how many requests run at once.
export async function sendFile(item, ask, onsent) {
    const { file } = item;
    // Browsers only offer hashes to pages that came encrypted.
    if (!crypto.subtle) return sendWhole(item, ask, onsent);
    const size = file.size > largeFileByteCount ? 4 * chunkByteCount : chunkByteCount;
    const chunks = [];
    for (let start = 0; start < file.size; start += size) {
        chunks.push(file.slice(start, start + size));
    }
    const hashes = [];
    for (const chunk of chunks) hashes.push(await hashOf(chunk));
    const details = {
        ...await detailsOf(item),
        chunk_hashes: hashes,
        chunk_sizes: chunks.map((chunk) => chunk.size),
    };
    let counted = 0;
    for (let attempt = 1;; attempt += 1) {
        const upload = await ask("POST", "files/upload/init", details);
        const missing = new Set(upload.missing_chunks);
        let sent = 0;
        const count = (chunk) => {
            sent += chunk.size;
            if (sent > counted) onsent(sent - counted);
            counted = Math.max(counted, sent);
        };
        await Promise.all(chunks.map(async (chunk, place) => {
            const hash = hashes[place];
            if (missing.delete(hash)) {
                await ask("PUT", `files/upload/${upload.upload_id}/chunks/${hash}`, chunk);
            }
            count(chunk);
        }));
        try {
            return await ask("POST", "files/upload/complete", { upload_id: upload.upload_id });
        } catch (problem) {
            // The upload expired, or a chunk was lost meanwhile: ask again what is missing.
            if (!["no_upload", "chunks_missing"].includes(problem.code) || attempt === 3) {
                throw problem;
            }
        }
    }
}

async function sendWhole(item, ask, onsent) {
    const time = (await timeOfFile(item.file)).toISOString();
    const path = `folders/${item.folder}/files/${
        encodeURIComponent(item.name)
    }?modified_at=${time}`;
    const made = await ask("PUT", path, item.file);
    onsent(item.file.size);
    return made;
}
