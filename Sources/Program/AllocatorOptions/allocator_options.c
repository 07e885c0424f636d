#include "allocator_options.h"

// `cairn` links jemalloc, which takes a tenth less CPU per request than the C library's
// allocator.
//
// A background thread returns free pages to the system within five seconds, even if the process is
// idle after a burst of work. Each arena keeps free memory of its own, so there are few.
const char *malloc_conf = "background_thread:true,max_background_threads:1,dirty_decay_ms:5000,narenas:4";
