// A preloaded library that makes each sync take 8 ms longer, as on a hard disk.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <unistd.h>

#define SLOWED(name) \
    int name(int descriptor) { \
        usleep(8000); \
        return ((int (*)(int))dlsym(RTLD_NEXT, #name))(descriptor); \
    }

SLOWED(fsync)
SLOWED(fdatasync)
