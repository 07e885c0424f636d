// Lets any module navigate, without importing the modules that show the places.

let showPlace = null;

export function setNavigation(show) {
    showPlace = show;
}

// With `isReplaced`, the current history entry is replaced, as while typing a search.
export function go(place, isReplaced = false) {
    return showPlace(place, isReplaced);
}
