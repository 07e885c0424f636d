#pragma once
// This import comes first, so that system types belong to the toolchain's Glibc module.
#pragma clang module import SwiftGlibc
#include <zlib.h>

/* Returns the gzip stream's length, or 0 if it doesn't fit. Swift can't see the macro `deflateInit2`. */
static inline unsigned long czlib_gzip(const unsigned char *input, unsigned input_length,
                                       unsigned char *output, unsigned output_length) {
    z_stream stream = {.next_in = (unsigned char *)input, .avail_in = input_length,
                       .next_out = output, .avail_out = output_length};
    const int gzip_window_bits = MAX_WBITS + 16;
    if (deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, gzip_window_bits, 8, Z_DEFAULT_STRATEGY) != Z_OK) return 0;
    unsigned long length = deflate(&stream, Z_FINISH) == Z_STREAM_END ? stream.total_out : 0;
    deflateEnd(&stream);
    return length;
}
