#pragma once
// This include comes first. Otherwise libevent's headers would define _GNU_SOURCE for the system
// headers, whose types would then differ from those in the toolchain's Glibc module.
#include <features.h>
#include <event2/event.h>
