// Runs one request on the only object store of an IndexedDB database, whose rows have a `key`.
// Returns null if that fails: private windows may have no IndexedDB.
export async function withObjectStore(databaseName, storeName, mode, run) {
    try {
        const opening = indexedDB.open(databaseName, 1);
        opening.onupgradeneeded = () =>
            opening.result.createObjectStore(storeName, { keyPath: "key" });
        const database = await resultOf(opening);
        const request = run(database.transaction(storeName, mode).objectStore(storeName));
        database.close();
        // A full disk aborts the transaction after its request has succeeded.
        return await new Promise((resolve, reject) => {
            request.transaction.oncomplete = () => resolve(request.result);
            request.transaction.onabort = reject;
        });
    } catch {
        return null;
    }
}

function resultOf(request) {
    return new Promise((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
    });
}
