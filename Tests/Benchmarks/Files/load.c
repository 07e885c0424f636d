// A load generator for HTTP/1.1 that checks each answer. It has one thread, and keeps its
// connections open.
//
//   load FILE CLIENTS SECONDS once|repeat PORT...
//
// CLIENTS requests are in flight at any time. They take turns on the ports of 127.0.0.1, even if
// there is only one client. No request starts after SECONDS. The output is one JSON object.
// A wrong answer ends the program with status 1.
//
// FILE has five fields for each request, and each field ends with a zero byte: a `Kind`, a size,
// a seed, the request's head, and lines of text that the answer must contain in this order.

#define _GNU_SOURCE
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/tcp.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

typedef enum {
    PUT = 'p',   // The body is the content that size and seed determine.
    GET = 'g',   // The answer must be that content.
    HEAD = 'h',  // The answer has no body, and must declare the size.
    TEXT = 't',  // The answer must contain the texts, and have the size unless that is 0.
} Kind;

typedef struct {
    Kind kind;
    uint64_t size, seed;
    const char *head, *texts;
} Request;

typedef enum { HEADERS, BODY, CHUNK_SIZE, CHUNK, CHUNK_END, TRAILER, DONE } Phase;

enum { BLOCK = 256 << 10, TEXT_MAX = 16 << 20, LINES_MAX = 8 << 10, PATIENCE_MS = 120000 };

typedef struct {
    int socket, port, status, is_blocked, will_close;
    const Request *request;  // It is null while the connection is idle.
    double start;
    Phase phase;
    uint64_t sent, received, remaining;
    size_t lines_size, text_size;
    char lines[LINES_MAX + 1], text[TEXT_MAX];
} Connection;

static int poller;
static uint64_t noise[BLOCK / 8];

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec + time.tv_nsec / 1e9;
}

static _Noreturn void fail(const Connection *c, const char *reason) {
    fprintf(stderr, "%s", reason);
    if (c && c->request) {
        const char *head = c->request->head;
        fprintf(stderr, ": %.*s at port %d, status %d %.*s", (int)strcspn(head, "?\r"), head, c->port,
                c->status, (int)(c->text_size < 300 ? c->text_size : 300), c->text);
    }
    fprintf(stderr, "\n");
    exit(1);
}

// MARK: Content

// This is the last step of SplitMix64.
static uint64_t mix(uint64_t x) {
    x = (x ^ x >> 30) * 0xbf58476d1ce4e5b9;
    x = (x ^ x >> 27) * 0x94d049bb133111eb;
    return x ^ x >> 31;
}

// Returns a file's bytes from `offset`, and cuts `*size` off at the end of their block. Each block
// is the same noise under another key, so neither compression nor deduplication finds a repetition.
static const char *content(uint64_t seed, uint64_t offset, size_t *size) {
    static uint64_t block[BLOCK / 8];
    size_t start = offset % BLOCK;
    if (*size > BLOCK - start) *size = BLOCK - start;
    uint64_t key = mix(mix(seed) + offset / BLOCK);
    for (size_t i = start / 8, end = (start + *size + 7) / 8; i < end; i++) block[i] = noise[i] ^ key;
    return (const char *)block + start;
}

// MARK: Sending

static void watch(Connection *c, int operation) {
    struct epoll_event event = {EPOLLIN | (c->is_blocked ? EPOLLOUT : 0), {.ptr = c}};
    if (epoll_ctl(poller, operation, c->socket, &event)) fail(c, strerror(errno));
}

static void open_connection(Connection *c) {
    struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(c->port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    c->socket = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(c->socket, (struct sockaddr *)&address, sizeof address)) fail(c, strerror(errno));
    setsockopt(c->socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    fcntl(c->socket, F_SETFL, O_NONBLOCK);
    c->is_blocked = 0;
    watch(c, EPOLL_CTL_ADD);
}

static void send_more(Connection *c) {
    const Request *request = c->request;
    uint64_t head_size = strlen(request->head);
    uint64_t total = head_size + (request->kind == PUT ? request->size : 0);
    while (c->sent < total) {
        uint64_t in_head = c->sent < head_size ? c->sent : head_size, offset = c->sent - in_head;
        size_t size = total - head_size - offset;
        const char *body = content(request->seed, offset, &size);
        struct iovec parts[] = {{(char *)request->head + in_head, head_size - in_head}, {(char *)body, size}};
        ssize_t count = sendmsg(c->socket, &(struct msghdr){.msg_iov = parts, .msg_iovlen = 2}, MSG_NOSIGNAL);
        if (count < 0 && errno == EAGAIN) break;
        if (count < 0) fail(c, strerror(errno));
        c->sent += count;
    }
    if (c->is_blocked == (c->sent < total)) return;
    c->is_blocked = !c->is_blocked;
    watch(c, EPOLL_CTL_MOD);
}

static void begin(Connection *c, const Request *request) {
    c->request = request;
    c->phase = HEADERS;
    c->status = c->sent = c->received = c->lines_size = c->text_size = 0;
    c->start = now();
    send_more(c);
}

// MARK: Receiving

// Collects bytes up to `end` in `c->lines`, and returns whether `end` has arrived.
static int take_lines(Connection *c, const char **bytes, size_t *size, const char *end) {
    size_t old = c->lines_size, count = *size < LINES_MAX - old ? *size : LINES_MAX - old;
    const char *found = old ? NULL : memmem(*bytes, count, end, strlen(end));
    if (found) count = found - *bytes + strlen(end);
    memcpy(c->lines + old, *bytes, count);
    found = memmem(c->lines, old + count, end, strlen(end));
    if (found) count = found - c->lines + strlen(end) - old;
    else if (old + count == LINES_MAX) fail(c, "the headers are too long");
    c->lines[old + count] = 0;
    c->lines_size = found ? 0 : old + count;
    *bytes += count, *size -= count;
    return found != NULL;
}

static Phase read_headers(Connection *c) {
    const char *length = strcasestr(c->lines, "\r\nContent-Length:");
    c->status = atoi(c->lines + strlen("HTTP/1.1"));
    c->will_close = strcasestr(c->lines, "\r\nConnection: close") != NULL;
    c->remaining = length ? strtoull(length + strlen("\r\nContent-Length:"), NULL, 10) : 0;
    if (c->request->kind == HEAD) return c->received = c->remaining, DONE;
    if (!length && strcasestr(c->lines, "\r\nTransfer-Encoding: chunked")) return CHUNK_SIZE;
    return c->remaining ? BODY : DONE;
}

static void take_body(Connection *c, const char **bytes, size_t *size) {
    size_t count = *size < c->remaining ? *size : c->remaining;
    if (c->request->kind == GET && c->status == 200) {
        const char *expected = content(c->request->seed, c->received, &count);
        if (memcmp(expected, *bytes, count)) fail(c, "wrong content");
    } else {
        if (count > TEXT_MAX - c->text_size) fail(c, "the answer is too long");
        memcpy(c->text + c->text_size, *bytes, count);
        c->text_size += count;
    }
    c->received += count, c->remaining -= count;
    *bytes += count, *size -= count;
    if (!c->remaining) c->phase = c->phase == BODY ? DONE : CHUNK_END;
}

static void parse(Connection *c, const char *bytes, size_t size) {
    while (size) {
        if (c->phase == DONE) fail(c, "bytes after the answer");
        if (c->phase == BODY || c->phase == CHUNK) {
            take_body(c, &bytes, &size);
        } else if (take_lines(c, &bytes, &size, c->phase == HEADERS ? "\r\n\r\n" : "\r\n")) {
            if (c->phase == HEADERS) c->phase = read_headers(c);
            else if (c->phase == CHUNK_END) c->phase = CHUNK_SIZE;
            else if (c->phase == TRAILER) c->phase = c->lines[0] == '\r' ? DONE : TRAILER;
            else c->phase = (c->remaining = strtoull(c->lines, NULL, 16)) ? CHUNK : TRAILER;
        }
    }
}

static void check(const Connection *c) {
    const Request *request = c->request;
    const int other_success = request->kind == PUT ? 201 : 207;
    if (c->status != 200 && c->status != other_success) fail(c, "wrong status");
    if (c->is_blocked) fail(c, "an answer before the end of the request");
    if (request->kind != PUT && request->size && c->received != request->size) fail(c, "wrong length");
    const char *place = c->text, *end = c->text + c->text_size;
    for (const char *text = request->texts; *text;) {
        size_t size = strchrnul(text, '\n') - text;
        if (!(place = memmem(place, end - place, text, size))) fail(c, "a text is missing");
        place += size;
        text += size + (text[size] != 0);
    }
}

// Returns whether the answer is complete.
static int receive(Connection *c) {
    static char bytes[BLOCK];
    ssize_t size = read(c->socket, bytes, sizeof bytes);
    if (size < 0 && errno == EAGAIN) return 0;
    if (size <= 0 || !c->request) fail(c, "the server has closed a connection");
    parse(c, bytes, size);
    if (c->phase == DONE) return 1;
    // A server without TCP_NODELAY holds back the rest until this part is acknowledged, which Linux
    // would delay by 40 ms.
    setsockopt(c->socket, IPPROTO_TCP, TCP_QUICKACK, &(int){1}, sizeof(int));
    return 0;
}

// MARK: The run

static const char *next_field(const char **place) {
    const char *field = *place;
    *place += strlen(field) + 1;
    return field;
}

static Request *read_requests(const char *path, size_t *count) {
    int file = open(path, O_RDONLY);
    off_t size = lseek(file, 0, SEEK_END);
    const char *place = mmap(NULL, size, PROT_READ, MAP_PRIVATE, file, 0);
    if (place == MAP_FAILED) fail(NULL, "the file of requests is missing or empty");
    Request *requests = malloc(size / 16 * sizeof(Request));  // No request has fewer than 16 bytes.
    *count = 0;
    for (const char *end = place + size; place < end;) {
        Request *request = &requests[(*count)++];
        request->kind = *next_field(&place);
        request->size = strtoull(next_field(&place), NULL, 10);
        request->seed = strtoull(next_field(&place), NULL, 10);
        request->head = next_field(&place);
        request->texts = next_field(&place);
    }
    return requests;
}

static int compare(const void *a, const void *b) {
    return (*(const float *)a > *(const float *)b) - (*(const float *)a < *(const float *)b);
}

int main(int count, char **words) {
    if (count < 6) fail(NULL, "usage: load FILE CLIENTS SECONDS once|repeat PORT...");
    size_t request_count, begun = 0, done = 0, clients = atoi(words[2]), ports = count - 5;
    const Request *requests = read_requests(words[1], &request_count);
    size_t limit = strcmp(words[4], "once") ? 1 << 26 : request_count;
    float *latencies = malloc(limit * sizeof(float));
    for (size_t i = 0; i < BLOCK / 8; i++) noise[i] = mix(i + 1);
    poller = epoll_create1(0);
    // Idle connections wait in a ring, so that each port gets its turn.
    size_t size = (clients + ports - 1) / ports * ports;
    if (size > limit) size = limit;  // Servers close a connection that never sends a request.
    Connection **idle = malloc(size * sizeof *idle);
    for (size_t i = 0; i < size; i++) {
        idle[i] = calloc(1, sizeof(Connection));
        idle[i]->port = atoi(words[5 + i % ports]);
        open_connection(idle[i]);
    }
    double start = now(), deadline = start + atof(words[3]);
    for (;;) {
        for (; begun - done < clients && begun < limit && (begun < clients || now() < deadline); begun++)
            begin(idle[begun % size], &requests[begun % request_count]);
        if (begun == done) break;
        struct epoll_event events[64];
        int event_count = epoll_wait(poller, events, 64, PATIENCE_MS);
        if (event_count == 0) fail(NULL, "no answer for two minutes");
        for (int i = 0; i < event_count; i++) {
            Connection *c = events[i].data.ptr;
            if (events[i].events == EPOLLOUT) send_more(c);
            if (events[i].events == EPOLLOUT || !receive(c)) continue;
            latencies[done] = now() - c->start;
            check(c);
            c->request = NULL;
            if (c->will_close) close(c->socket), open_connection(c);
            idle[done++ % size] = c;
        }
    }
    double seconds = now() - start;
    qsort(latencies, done, sizeof(float), compare);
    printf("{\"count\": %zu, \"seconds\": %g, \"p50\": %g, \"p99\": %g}\n", done, seconds, latencies[done / 2],
           latencies[done * 99 / 100]);
}
