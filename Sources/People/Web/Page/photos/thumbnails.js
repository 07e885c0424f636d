// Loads small pictures a few at a time. The server draws each when it is asked for the first time, and browsers
// open six connections, so that lists would wait behind a screen full of photos.
const pictureCountMax = 4;
// While somebody scrolls fast, pictures are gone before they are drawn.
const restMilliseconds = 250;
const waitingPictures = new Map(); // image → address
const loadingPictures = new Set();
const loadedAddresses = new Set();
let restTimer = 0;

// `image` may come into the document right after this. One that has left it is forgotten.
export function showInTurn(image, address) {
    if (loadedAddresses.has(address)) {
        image.src = address;
        return;
    }
    image.removeAttribute("src"); // one that has failed would show so meanwhile
    waitingPictures.set(image, address);
    queueMicrotask(loadPictures);
}

function loadPictures() {
    for (const image of loadingPictures) {
        if (image.isConnected) continue;
        image.removeAttribute("src"); // ends the request
        loadingPictures.delete(image);
        restTimer ||= setTimeout(() => {
            restTimer = 0;
            loadPictures();
        }, restMilliseconds);
    }
    for (const [image, address] of waitingPictures) {
        if (!image.isConnected) waitingPictures.delete(image);
        else if (!restTimer && loadingPictures.size < pictureCountMax) loadPicture(image, address);
    }
}

function loadPicture(image, address) {
    waitingPictures.delete(image);
    loadingPictures.add(image);
    const finish = ({ type }) => {
        if (type === "load") loadedAddresses.add(address);
        if (loadingPictures.delete(image)) loadPictures();
    };
    image.addEventListener("load", finish, { once: true });
    image.addEventListener("error", finish, { once: true });
    image.src = address;
}
