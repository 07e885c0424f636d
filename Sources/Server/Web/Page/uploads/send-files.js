// Uploads file contents: small files in batches, large files in chunks.
//
// A chunk is identified by its hash. The server reports which chunks it lacks, so a restarted
// upload sends only those.

import { modificationTime } from "./exif.js";

const batchedFileByteCountMax = 256 << 10;
const batchByteCountMax = 4 << 20; // the server's limit is 8 MiB
const batchFileCountMax = 1000;
const chunkByteCount = 4 << 20;
// The server accepts about 15,000 chunks per file, so very large files use larger chunks.
const largeFileByteCount = 32 * 2 ** 30;

// Splits files, given as { file, name, folder, path }, into batches of small files and the others.
export function batchFiles(files) {
    const batches = [];
    let byteCount = Infinity;
    for (const item of files.filter(({ file }) => file.size <= batchedFileByteCountMax)) {
        byteCount += item.file.size;
        if (byteCount > batchByteCountMax || batches.at(-1).length === batchFileCountMax) {
            batches.push([]);
            byteCount = item.file.size;
        }
        batches.at(-1).push(item);
    }
    return { batches, others: files.filter(({ file }) => file.size > batchedFileByteCountMax) };
}

async function metadataOf({ file, name, folder }) {
    return {
        name,
        size: file.size,
        parent_folder_id: folder,
        modified_at: (await modificationTime(file)).toISOString(),
        ...(file.type && { mime_type: file.type }),
    };
}

// Returns { file_id } or { error } for each file. The browser reads the files as it sends them.
export async function sendBatch(batch, api) {
    const metadata = await Promise.all(batch.map(metadataOf));
    const parts = batch.flatMap((item, index) => [
        `${JSON.stringify(metadata[index])}\n`,
        item.file,
    ]);
    const { results } = await api("POST", "files/batch", new Blob(parts));
    return results;
}

async function hashOf(blob) {
    const digest = await crypto.subtle.digest("SHA-256", await blob.arrayBuffer());
    return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join(
        "",
    );
}

// `onsent` gets the number of newly stored bytes. `api` limits the number of concurrent requests.
export async function sendFile(item, api, onsent) {
    const { file } = item;
    // Web Crypto is available only in secure contexts.
    if (!crypto.subtle) return sendWhole(item, api, onsent);
    const size = file.size > largeFileByteCount ? 4 * chunkByteCount : chunkByteCount;
    const chunks = [];
    for (let start = 0; start < file.size; start += size) {
        chunks.push(file.slice(start, start + size));
    }
    const hashes = [];
    for (const chunk of chunks) hashes.push(await hashOf(chunk));
    const metadata = {
        ...await metadataOf(item),
        chunk_hashes: hashes,
        chunk_sizes: chunks.map((chunk) => chunk.size),
    };
    let counted = 0;
    for (let attempt = 1;; attempt += 1) {
        const upload = await api("POST", "files/upload/init", metadata);
        const missing = new Set(upload.missing_chunks);
        let sent = 0;
        const count = (chunk) => {
            sent += chunk.size;
            if (sent > counted) onsent(sent - counted);
            counted = Math.max(counted, sent);
        };
        await Promise.all(chunks.map(async (chunk, index) => {
            const hash = hashes[index];
            if (missing.delete(hash)) {
                await api("PUT", `files/upload/${upload.upload_id}/chunks/${hash}`, chunk);
            }
            count(chunk);
        }));
        try {
            return await api("POST", "files/upload/complete", { upload_id: upload.upload_id });
        } catch (error) {
            // The upload expired or a chunk was lost, so ask again which chunks are missing.
            if (!["no_upload", "chunks_missing"].includes(error.code) || attempt === 3) {
                throw error;
            }
        }
    }
}

async function sendWhole(item, api, onsent) {
    const time = (await modificationTime(item.file)).toISOString();
    const path = `folders/${item.folder}/files/${
        encodeURIComponent(item.name)
    }?modified_at=${time}`;
    const created = await api("PUT", path, item.file);
    onsent(item.file.size);
    return created;
}
