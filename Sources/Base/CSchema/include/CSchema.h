// The GenerateSchema plugin writes this header, and the code for it, from ../Schema/Proto.
// Keep this target at one C file. The package manager lists several in random order, and compiles
// Schema again whenever that order changes.
#include "messages.h"
