// Uploads file contents: small files in batches, large files in chunks.
//
// A chunk is identified by its hash. The server reports which chunks it lacks, so a restarted
// upload sends only those.

const batchedFileByteCountMax = 256 << 10;
const batchByteCountMax = 4 << 20; // the server's limit is 8 MiB
const batchFileCountMax = 1000;
const chunkByteCount = 4 << 20;
const pageChunkCount = 1024; // the chunks that one request declares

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

function metadataOf({ file, name, folder }) {
    return {
        name,
        size: file.size,
        parent_folder_id: folder,
        modified_at: new Date(file.lastModified).toISOString(),
        ...(file.type && { mime_type: file.type }),
    };
}

// Returns { file_id } or { error } for each file. The browser reads the files as it sends them.
export async function sendBatch(batch, api) {
    const metadata = batch.map(metadataOf);
    const parts = batch.flatMap((item, index) => [
        `${JSON.stringify(metadata[index])}\n`,
        item.file,
    ]);
    const { results } = await api("POST", "files/batch", new Blob(parts));
    // Files that were refused because the server is busy weren't saved, so they are sent again.
    const isBusy = (result) => result.error?.status === 429;
    if (!results.some(isBusy)) return results;
    await new Promise((resolve) => setTimeout(resolve, 2000));
    const retried = await sendBatch(batch.filter((_, index) => isBusy(results[index])), api);
    return results.map((result) => isBusy(result) ? retried.shift() : result);
}

async function hashOf(blob) {
    const digest = await crypto.subtle.digest("SHA-256", await blob.arrayBuffer());
    return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, "0")).join(
        "",
    );
}

// `onsent` gets the number of newly stored bytes. `api` limits the number of concurrent requests.
// `discard` gets the id of an upload that has failed or was cancelled, to free its space.
export async function sendFile(item, api, onsent, discard) {
    const { file } = item;
    // Web Crypto is available only in secure contexts.
    if (!crypto.subtle) return sendWhole(item, api, onsent);
    const metadata = metadataOf(item);
    let counted = 0;
    for (let attempt = 1;; attempt += 1) {
        let id;
        let sent = 0;
        const count = (chunk) => {
            sent += chunk.size;
            if (sent > counted) onsent(sent - counted);
            counted = Math.max(counted, sent);
        };
        try {
            const pageByteCount = pageChunkCount * chunkByteCount;
            for (let page = 0; page * pageByteCount < file.size; page += 1) {
                const end = Math.min(file.size, (page + 1) * pageByteCount);
                const chunks = [];
                for (let start = page * pageByteCount; start < end; start += chunkByteCount) {
                    chunks.push(file.slice(start, start + chunkByteCount));
                }
                const hashes = [];
                for (const chunk of chunks) hashes.push(await hashOf(chunk));
                const upload = page === 0
                    ? await api("POST", "files/upload/init", {
                        ...metadata,
                        chunk_hashes: hashes,
                        has_more: end < file.size,
                    })
                    : await api("PUT", `files/upload/${id}/pages/${page}`, {
                        chunk_hashes: hashes,
                    });
                id = upload.upload_id;
                const missing = new Set(upload.missing_chunks);
                await Promise.all(chunks.map(async (chunk, index) => {
                    if (missing.delete(hashes[index])) {
                        await api("PUT", `files/upload/${id}/chunks/${hashes[index]}`, chunk);
                    }
                    count(chunk);
                }));
            }
            return await complete(id, api);
        } catch (error) {
            // The upload expired, a chunk was lost, or the upload belongs to other content.
            const mayRestart = attempt < 3 &&
                ["no_upload", "chunks_missing", "other_chunks"].includes(error.code);
            if (id && (!mayRestart || error.code === "other_chunks")) await discard(id);
            if (!mayRestart) throw error;
        }
    }
}

// Completes an upload. For a very large file this takes several requests, while the server checks
// its chunks.
async function complete(id, api) {
    let answer = {};
    do {
        answer = await api("POST", "files/upload/complete", {
            upload_id: id,
            cursor: answer.cursor,
        });
    } while (answer.cursor);
    return answer;
}

async function sendWhole(item, api, onsent) {
    const time = new Date(item.file.lastModified).toISOString();
    const path = `folders/${item.folder}/files/${
        encodeURIComponent(item.name)
    }?modified_at=${time}`;
    const created = await api("PUT", path, item.file);
    onsent(item.file.size);
    return created;
}
