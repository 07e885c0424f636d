#include "Web.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

/* A new file of the page needs an array here, a line in the table, and one in Package.swift. */
static const unsigned char index_html[] = {
#embed "index.html"
};
static const unsigned char page_css[] = {
#embed "page.css"
};
static const unsigned char access_js[] = {
#embed "access.js"
};
static const unsigned char admin_js[] = {
#embed "admin.js"
};
static const unsigned char answers_js[] = {
#embed "answers.js"
};
static const unsigned char api_js[] = {
#embed "api.js"
};
static const unsigned char blur_js[] = {
#embed "blur.js"
};
static const unsigned char blurred_picture_js[] = {
#embed "blurred-picture.js"
};
static const unsigned char changes_js[] = {
#embed "changes.js"
};
static const unsigned char choosing_js[] = {
#embed "choosing.js"
};
static const unsigned char commands_js[] = {
#embed "commands.js"
};
static const unsigned char connection_js[] = {
#embed "connection.js"
};
static const unsigned char details_js[] = {
#embed "details.js"
};
static const unsigned char dialogs_js[] = {
#embed "dialogs.js"
};
static const unsigned char dom_js[] = {
#embed "dom.js"
};
static const unsigned char dropping_js[] = {
#embed "dropping.js"
};
static const unsigned char file_commands_js[] = {
#embed "file-commands.js"
};
static const unsigned char files_js[] = {
#embed "files.js"
};
static const unsigned char first_js[] = {
#embed "first.js"
};
static const unsigned char folders_js[] = {
#embed "folders.js"
};
static const unsigned char format_js[] = {
#embed "format.js"
};
static const unsigned char gathering_js[] = {
#embed "gathering.js"
};
static const unsigned char grid_input_js[] = {
#embed "grid-input.js"
};
static const unsigned char grid_js[] = {
#embed "grid.js"
};
static const unsigned char guest_js[] = {
#embed "guest.js"
};
static const unsigned char highlighting_js[] = {
#embed "highlighting.js"
};
static const unsigned char layouts_js[] = {
#embed "layouts.js"
};
static const unsigned char listing_js[] = {
#embed "listing.js"
};
static const unsigned char live_js[] = {
#embed "live.js"
};
static const unsigned char login_js[] = {
#embed "login.js"
};
static const unsigned char main_js[] = {
#embed "main.js"
};
static const unsigned char markdown_js[] = {
#embed "markdown.js"
};
static const unsigned char menus_js[] = {
#embed "menus.js"
};
static const unsigned char notices_js[] = {
#embed "notices.js"
};
static const unsigned char notifications_js[] = {
#embed "notifications.js"
};
static const unsigned char panels_js[] = {
#embed "panels.js"
};
static const unsigned char photo_time_js[] = {
#embed "photo-time.js"
};
static const unsigned char photos_js[] = {
#embed "photos.js"
};
static const unsigned char pictures_js[] = {
#embed "pictures.js"
};
static const unsigned char places_js[] = {
#embed "places.js"
};
static const unsigned char qr_js[] = {
#embed "qr.js"
};
static const unsigned char renaming_js[] = {
#embed "renaming.js"
};
static const unsigned char routes_js[] = {
#embed "routes.js"
};
static const unsigned char rows_js[] = {
#embed "rows.js"
};
static const unsigned char searching_js[] = {
#embed "searching.js"
};
static const unsigned char selection_js[] = {
#embed "selection.js"
};
static const unsigned char service_worker_js[] = {
#embed "service-worker.js"
};
static const unsigned char session_js[] = {
#embed "session.js"
};
static const unsigned char settings_js[] = {
#embed "settings.js"
};
static const unsigned char sharing_js[] = {
#embed "sharing.js"
};
static const unsigned char sidebar_js[] = {
#embed "sidebar.js"
};
static const unsigned char state_js[] = {
#embed "state.js"
};
static const unsigned char transfers_js[] = {
#embed "transfers.js"
};
static const unsigned char upload_files_js[] = {
#embed "upload-files.js"
};
static const unsigned char upload_folders_js[] = {
#embed "upload-folders.js"
};
static const unsigned char upload_memory_js[] = {
#embed "upload-memory.js"
};
static const unsigned char uploads_worker_js[] = {
#embed "uploads-worker.js"
};
static const unsigned char uploads_js[] = {
#embed "uploads.js"
};
static const unsigned char viewer_js[] = {
#embed "viewer.js"
};
static const unsigned char viewing_js[] = {
#embed "viewing.js"
};
static const unsigned char years_js[] = {
#embed "years.js"
};

static const struct web_file files[] = {
    {"index.html", index_html, sizeof index_html},
    {"page.css", page_css, sizeof page_css},
    {"access.js", access_js, sizeof access_js},
    {"admin.js", admin_js, sizeof admin_js},
    {"answers.js", answers_js, sizeof answers_js},
    {"api.js", api_js, sizeof api_js},
    {"blur.js", blur_js, sizeof blur_js},
    {"blurred-picture.js", blurred_picture_js, sizeof blurred_picture_js},
    {"changes.js", changes_js, sizeof changes_js},
    {"choosing.js", choosing_js, sizeof choosing_js},
    {"commands.js", commands_js, sizeof commands_js},
    {"connection.js", connection_js, sizeof connection_js},
    {"details.js", details_js, sizeof details_js},
    {"dialogs.js", dialogs_js, sizeof dialogs_js},
    {"dom.js", dom_js, sizeof dom_js},
    {"dropping.js", dropping_js, sizeof dropping_js},
    {"file-commands.js", file_commands_js, sizeof file_commands_js},
    {"files.js", files_js, sizeof files_js},
    {"first.js", first_js, sizeof first_js},
    {"folders.js", folders_js, sizeof folders_js},
    {"format.js", format_js, sizeof format_js},
    {"gathering.js", gathering_js, sizeof gathering_js},
    {"grid-input.js", grid_input_js, sizeof grid_input_js},
    {"grid.js", grid_js, sizeof grid_js},
    {"guest.js", guest_js, sizeof guest_js},
    {"highlighting.js", highlighting_js, sizeof highlighting_js},
    {"layouts.js", layouts_js, sizeof layouts_js},
    {"listing.js", listing_js, sizeof listing_js},
    {"live.js", live_js, sizeof live_js},
    {"login.js", login_js, sizeof login_js},
    {"main.js", main_js, sizeof main_js},
    {"markdown.js", markdown_js, sizeof markdown_js},
    {"menus.js", menus_js, sizeof menus_js},
    {"notices.js", notices_js, sizeof notices_js},
    {"notifications.js", notifications_js, sizeof notifications_js},
    {"panels.js", panels_js, sizeof panels_js},
    {"photo-time.js", photo_time_js, sizeof photo_time_js},
    {"photos.js", photos_js, sizeof photos_js},
    {"pictures.js", pictures_js, sizeof pictures_js},
    {"places.js", places_js, sizeof places_js},
    {"qr.js", qr_js, sizeof qr_js},
    {"renaming.js", renaming_js, sizeof renaming_js},
    {"routes.js", routes_js, sizeof routes_js},
    {"rows.js", rows_js, sizeof rows_js},
    {"searching.js", searching_js, sizeof searching_js},
    {"selection.js", selection_js, sizeof selection_js},
    {"service-worker.js", service_worker_js, sizeof service_worker_js},
    {"session.js", session_js, sizeof session_js},
    {"settings.js", settings_js, sizeof settings_js},
    {"sharing.js", sharing_js, sizeof sharing_js},
    {"sidebar.js", sidebar_js, sizeof sidebar_js},
    {"state.js", state_js, sizeof state_js},
    {"transfers.js", transfers_js, sizeof transfers_js},
    {"upload-files.js", upload_files_js, sizeof upload_files_js},
    {"upload-folders.js", upload_folders_js, sizeof upload_folders_js},
    {"upload-memory.js", upload_memory_js, sizeof upload_memory_js},
    {"uploads-worker.js", uploads_worker_js, sizeof uploads_worker_js},
    {"uploads.js", uploads_js, sizeof uploads_js},
    {"viewer.js", viewer_js, sizeof viewer_js},
    {"viewing.js", viewing_js, sizeof viewing_js},
    {"years.js", years_js, sizeof years_js},
    {0, 0, 0},
};

struct web_file web_file_at(int place) { return files[place]; }
