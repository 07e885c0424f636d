// The package manager takes a target for a C target only if it has a source file of its own.
