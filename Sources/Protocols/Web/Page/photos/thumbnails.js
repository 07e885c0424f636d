// Loads thumbnails a few at a time. The server renders each on first request, and browsers open
// only six connections, so listings would otherwise wait behind a screen full of photos.
const concurrencyMax = 4;
// Loading pauses during fast scrolling, when images leave the screen before they arrive.
const pauseMilliseconds = 250;
const queuedImages = new Map(); // image → URL
const loadingImages = new Set();
const loadedURLs = new Set();
let pauseTimer = 0;

// Queues a thumbnail for loading. The caller may add `image` to the DOM right after this call. An
// image that isn't in the DOM is dropped from the queue.
export function queueThumbnail(image, url) {
    if (loadedURLs.has(url)) {
        image.src = url;
        return;
    }
    image.removeAttribute("src"); // hides the broken-image icon of a failed attempt
    queuedImages.set(image, url);
    queueMicrotask(loadQueued);
}

function loadQueued() {
    for (const image of loadingImages) {
        if (image.isConnected) continue;
        image.removeAttribute("src"); // cancels the request
        loadingImages.delete(image);
        pauseTimer ||= setTimeout(() => {
            pauseTimer = 0;
            loadQueued();
        }, pauseMilliseconds);
    }
    for (const [image, url] of queuedImages) {
        if (!image.isConnected) queuedImages.delete(image);
        else if (!pauseTimer && loadingImages.size < concurrencyMax) loadImage(image, url);
    }
}

function loadImage(image, url) {
    queuedImages.delete(image);
    loadingImages.add(image);
    const finish = ({ type }) => {
        if (type === "load") loadedURLs.add(url);
        if (loadingImages.delete(image)) loadQueued();
    };
    image.addEventListener("load", finish, { once: true });
    image.addEventListener("error", finish, { once: true });
    image.src = url;
}
