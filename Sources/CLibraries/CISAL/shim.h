#pragma once
#include <isa-l/crc.h>
#include <isa-l/erasure_code.h>
#include <isa-l/igzip_lib.h>
#include <stdlib.h>
#include <time.h>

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

static inline int64_t cisal_thread_nanoseconds(void) {
    struct timespec time = {0, 0};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return time.tv_sec * 1000000000LL + time.tv_nsec;
}

/* Returns the content's length, or -1 unless the input is one intact gzip stream that fits.
 *
 * Each block costs microseconds, even an empty one, and ISA-L doesn't count blocks. So a stream also
 * fails if it takes more than 50 ms of processor time plus 20 ns for each byte of its content. That is
 * several times what real streams take. */
static inline int64_t cisal_gunzip(const uint8_t *input, uint32_t input_length, uint8_t *output,
                                   uint32_t output_length) {
    struct inflate_state *state = calloc(1, sizeof *state);
    if (!state) abort();
    isal_inflate_init(state);
    state->crc_flag = ISAL_GZIP;
    state->next_in = (uint8_t *)input;
    state->next_out = output;
    state->avail_out = output_length;
    int64_t start = cisal_thread_nanoseconds();
    int is_good;
    do {
        state->avail_in = input_length < 32768 ? input_length : 32768;
        input_length -= state->avail_in;
        is_good = isal_inflate(state) == ISAL_DECOMP_OK && state->avail_in == 0;
    } while (is_good && input_length > 0 && state->block_state != ISAL_BLOCK_FINISH
             && cisal_thread_nanoseconds() - start
                    < 50000000 + 20LL * (output_length - state->avail_out));
    int is_whole = is_good && input_length == 0 && state->block_state == ISAL_BLOCK_FINISH;
    int64_t length = output_length - state->avail_out;
    free(state);
    cisal_finish();
    return is_whole ? length : -1;
}

/* Adds `factor` times the source to the sum, in GF(256). */
static inline void cisal_multiply_add(const void *source, uint8_t factor, void *sum, int length) {
    unsigned char table[32], *sums[] = {(unsigned char *)sum};
    ec_init_tables(1, 1, &factor, table);
    ec_encode_data_update(length, 1, 1, 0, table, (unsigned char *)source, sums);
    cisal_finish();
}
