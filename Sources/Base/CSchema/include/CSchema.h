// The GenerateSchema plugin writes this header, and the code for it, from ../Schema/Proto.
#include "messages.h"
