// Starts the first requests before the other modules run, so that both happen in parallel.
// `main.js` must import this module first.
import { listingOf } from "../list/folder-cache.js";
import { isConsentScreen, isProviderReturn, placeKinds, placeOf } from "./places.js";
import { api } from "../api/client.js";

export const initialPlace = placeOf(location);
const needsUser = !initialPlace.code && !isConsentScreen() && !isProviderReturn();

export const initialUser = needsUser ? api("GET", "me") : null;
export const initialListing = needsUser && placeKinds[initialPlace.kind].path
    ? listingOf(initialPlace).refresh()
    : null;
