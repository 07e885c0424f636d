/* Preloaded into a process: shifts its wall clock by CLOCK_OFF_SECONDS, and nothing else. With
 * CLOCK_OFF_FILE, the seconds are in that file, and may change while the process runs. The
 * usual tool, libfaketime, always shifts timers of the monotonic clock too. */
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static long offset(void) {
    const char *text = getenv("CLOCK_OFF_SECONDS");
    const char *path = getenv("CLOCK_OFF_FILE");
    if (!path) return text ? atol(text) : 0;
    char content[32] = {0};
    int file = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t count = read(file, content, sizeof content - 1);
    close(file);
    return count > 0 ? atol(content) : 0;
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    int code = (int)syscall(SYS_clock_gettime, clock, now);
    if (code == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
        now->tv_sec += offset();
    return code;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
    struct timespec exact;
    (void)zone;
    clock_gettime(CLOCK_REALTIME, &exact);
    now->tv_sec = exact.tv_sec;
    now->tv_usec = exact.tv_nsec / 1000;
    return 0;
}

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result) *result = now.tv_sec;
    return now.tv_sec;
}
