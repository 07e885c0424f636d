// Stands before glibc's allocator in a test program, so that tests can pin how often an operation
// allocates. The program's own symbols come before a shared library's, so every caller is counted,
// the Swift runtime and C libraries included. Sanitizers bring their own allocator: there, nothing
// is counted and the tests that ask are skipped.

#include "allocation_counter.h"

#include <malloc.h>
#include <stddef.h>

static _Thread_local uint64_t count, byte_count;

uint64_t allocation_count(void) { return count; }

uint64_t allocated_byte_count(void) { return byte_count; }

uint64_t heap_byte_count(void) { return mallinfo2().uordblks + mallinfo2().hblkhd; }

#if !__has_feature(address_sanitizer) && !__has_feature(thread_sanitizer)

void *__libc_malloc(size_t size);
void *__libc_calloc(size_t count, size_t size);
void *__libc_realloc(void *pointer, size_t size);
void *__libc_memalign(size_t alignment, size_t size);

void *malloc(size_t size) {
    count++;
    byte_count += size;
    return __libc_malloc(size);
}

void *calloc(size_t number, size_t size) {
    count++;
    byte_count += number * size;
    return __libc_calloc(number, size);
}

void *realloc(void *pointer, size_t size) {
    count++;
    byte_count += size;
    return __libc_realloc(pointer, size);
}

int posix_memalign(void **pointer, size_t alignment, size_t size) {
    count++;
    byte_count += size;
    *pointer = __libc_memalign(alignment, size);
    return *pointer ? 0 : 12;  // ENOMEM
}

void *aligned_alloc(size_t alignment, size_t size) {
    count++;
    byte_count += size;
    return __libc_memalign(alignment, size);
}

#endif
