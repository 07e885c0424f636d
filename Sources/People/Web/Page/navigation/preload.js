// Asks for what the page shows first, before its other parts have run: they take as long as the answers. So
// `main.js` imports this before them.
import { listingOf } from "../list/folder-cache.js";
import { placeKinds, placeOf } from "./places.js";
import { ask } from "../api/client.js";

export const firstPlace = placeOf(location);
const isOfPerson = !firstPlace.code;

export const firstPerson = isOfPerson ? ask("GET", "me") : null;
export const firstList = isOfPerson && placeKinds[firstPlace.kind].path
    ? listingOf(firstPlace).refresh()
    : null;
