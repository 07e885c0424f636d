#include "allocator_options.h"

#include <jemalloc/jemalloc.h>
#include <pthread.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

// `cairn` links jemalloc, which takes a tenth less CPU per request than the C library's
// allocator. Each arena keeps free memory of its own, so there are few.
const char *malloc_conf = "dirty_decay_ms:5000,narenas:4";

#define TEXT(value) #value
#define ARENA_CONTROL(arena, name) "arena." TEXT(arena) "." name

// Returns free pages to the system, even if the process is idle after a burst of work. jemalloc's
// own background thread sleeps by the wall clock, so setting the date back would stop it.
static void *release_free_pages(void *unused) {
    prctl(PR_SET_NAME, "allocator");
    for (;;) {
        sleep(5);
        mallctl(ARENA_CONTROL(MALLCTL_ARENAS_ALL, "decay"), NULL, NULL, NULL, 0);
    }
    return unused;
}

// The thread must not receive signals, which the program blocks only later.
__attribute__((constructor)) static void start_releasing(void) {
    sigset_t all, previous;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &previous);
    pthread_t thread;
    pthread_create(&thread, NULL, release_free_pages, NULL);
    pthread_sigmask(SIG_SETMASK, &previous, NULL);
}
