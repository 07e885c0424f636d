#pragma once
#include <curl/curl.h>
#include <netinet/in.h>
#include <string.h>

// Typed wrappers for `curl_easy_setopt` and `curl_easy_getinfo`, which are variadic and so can't be
// called from Swift.
typedef size_t (*cairn_transfer)(char *buffer, size_t size, size_t count, void *context);

static inline CURLcode cairn_set_long(CURL *handle, CURLoption option, long value) {
    return curl_easy_setopt(handle, option, value);
}
static inline CURLcode cairn_set_text(CURL *handle, CURLoption option, const char *value) {
    return curl_easy_setopt(handle, option, value);
}
static inline CURLcode cairn_set_pointer(CURL *handle, CURLoption option, void *value) {
    return curl_easy_setopt(handle, option, value);
}
static inline CURLcode cairn_set_transfer(CURL *handle, CURLoption option, cairn_transfer call) {
    return curl_easy_setopt(handle, option, call);
}
static inline CURLcode cairn_set_socket_opener(CURL *handle, curl_opensocket_callback call) {
    return curl_easy_setopt(handle, CURLOPT_OPENSOCKETFUNCTION, call);
}
// Copies the 4 or 16 bytes of an IP address, and returns their number; 0 for other addresses.
static inline size_t cairn_address_bytes(const struct curl_sockaddr *to, unsigned char *bytes) {
    const void *address = &to->addr;
    if (to->family == AF_INET) {
        memcpy(bytes, &((const struct sockaddr_in *)address)->sin_addr, 4);
        return 4;
    }
    if (to->family != AF_INET6) return 0;
    memcpy(bytes, &((const struct sockaddr_in6 *)address)->sin6_addr, 16);
    return 16;
}
static inline curl_socket_t cairn_open_socket(const struct curl_sockaddr *to) {
    return socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
}
static inline CURLMcode cairn_keep_connections(CURLM *multi, long count) {
    return curl_multi_setopt(multi, CURLMOPT_MAXCONNECTS, count);
}
static inline long cairn_status(CURL *handle) {
    long status = 0;
    curl_easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &status);
    return status;
}
// The bytes that the current request has sent and received.
static inline curl_off_t cairn_transferred(CURL *handle) {
    curl_off_t sent = 0, received = 0;
    curl_easy_getinfo(handle, CURLINFO_SIZE_UPLOAD_T, &sent);
    curl_easy_getinfo(handle, CURLINFO_SIZE_DOWNLOAD_T, &received);
    return sent + received;
}
// The result of a multi handle's only request, after that request has ended.
static inline CURLcode cairn_result(CURLM *multi) {
    int left = 0;
    CURLMsg *message = curl_multi_info_read(multi, &left);
    return message && message->msg == CURLMSG_DONE ? message->data.result : CURLE_RECV_ERROR;
}
// The certificates that the server presented, if CURLOPT_CERTINFO is set.
static inline const struct curl_certinfo *cairn_certificates(CURL *handle) {
    struct curl_certinfo *certificates = NULL;
    curl_easy_getinfo(handle, CURLINFO_CERTINFO, &certificates);
    return certificates;
}
