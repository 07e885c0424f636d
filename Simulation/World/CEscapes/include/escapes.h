// Detects when simulated code hands work to real threads, or reads the real random source or
// clocks.
#pragma once

/// Starts counting this thread's escapes: jobs for the global executor, which are dropped instead
/// of run, random draws and clock reads. (Jobs for the main actor can't be caught here; only the
/// executables use it.)
void escapes_begin(void);

/// Stops counting, and returns the number of escapes.
int escapes_end(void);
