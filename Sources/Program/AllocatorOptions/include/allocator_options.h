#pragma once

// The options that jemalloc reads at its start. The variable MALLOC_CONF overrides them.
extern const char *malloc_conf;
