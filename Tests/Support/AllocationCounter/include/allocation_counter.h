#pragma once
#include <stdint.h>

/// How often the calling thread has taken memory from the heap, in this process.
uint64_t allocation_count(void);

/// The sum of the sizes of those allocations.
uint64_t allocated_byte_count(void);

/// The bytes that all threads have taken from the heap, and not given back.
uint64_t heap_byte_count(void);
