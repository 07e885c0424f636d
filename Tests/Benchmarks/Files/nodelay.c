// This library is preloaded into Garage. It sets TCP_NODELAY on each socket, as Cairn and Go's
// runtime do. Without it, Garage's messages wait up to 40 ms for delayed acknowledgements.

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/syscall.h>
#include <unistd.h>

// An accepted connection inherits the option from its listener.
int socket(int domain, int type, int protocol) {
    int result = syscall(SYS_socket, domain, type, protocol);
    if (result >= 0) setsockopt(result, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    return result;
}
