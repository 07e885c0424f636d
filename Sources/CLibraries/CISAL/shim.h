#pragma once
#include <isa-l/crc.h>
#include <isa-l/igzip_lib.h>
#include <stdlib.h>

#if defined(__x86_64__)
__attribute__((target("avx"), noinline))
static inline void cisal_clear_upper_halves(void) {
    __builtin_ia32_vzeroupper();
}
#endif

/* ISA-L's AVX-512 CRC returns with the upper halves of the vector registers in use. Code in the older
   encoding, SHA-256 among it, then runs slower on this thread until they are cleared: measured
   1.34 instead of 1.79 GB/s. Call this after each call into ISA-L. */
static inline void cisal_finish(void) {
#if defined(__x86_64__)
    if (__builtin_cpu_supports("avx")) cisal_clear_upper_halves();
#endif
}

/* Returns the gzip stream's length, or 0 if it doesn't fit. Swift can't see the level macros. */
static inline uint32_t cisal_gzip(const uint8_t *input, uint32_t input_length, uint8_t *output,
                                  uint32_t output_length) {
    struct isal_zstream *stream = malloc(sizeof *stream);
    uint8_t *memory = malloc(ISAL_DEF_LVL3_DEFAULT);
    if (!stream || !memory) abort();
    isal_deflate_stateless_init(stream);
    stream->gzip_flag = IGZIP_GZIP;
    stream->level = 3;
    stream->level_buf = memory;
    stream->level_buf_size = ISAL_DEF_LVL3_DEFAULT;
    stream->end_of_stream = 1;
    stream->next_in = (uint8_t *)input;
    stream->avail_in = input_length;
    stream->next_out = output;
    stream->avail_out = output_length;
    int code = isal_deflate_stateless(stream);
    uint32_t length = stream->total_out;
    free(stream);
    free(memory);
    cisal_finish();
    return code == COMP_OK ? length : 0;
}
