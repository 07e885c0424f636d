"""A load generator that costs little: one thread sends prepared bytes on many connections."""

import re
import select
import socket
import time
from collections import Counter
from dataclasses import dataclass

HEAD = re.compile(rb"HTTP/1.1 (\d+)(.*?)\r\n\r\n", re.DOTALL)
LENGTH = re.compile(rb"Content-Length: (\d+)")
CODE = re.compile(rb'"code": "(\w+)"')
TICK = 0.5


@dataclass
class Attack:
    """Each connection sends one of the requests, and sends it again when it has the answer."""

    name: str
    connection_count: int
    requests: list
    # The last bytes of the request are sent at 2 KiB a second.
    slow_byte_count: int = 0
    # Whether a successful answer is read to its end.
    reads: bool = True


class Connection:
    def __init__(self, attack, request):
        self.attack, self.request, self.socket = attack, memoryview(request), None


class Flood:
    def __init__(self, port, source, attacks):
        self.port, self.source = port, source
        self.poll, self.open, self.outcomes = select.epoll(), {}, Counter()
        self.closed = [
            Connection(attack, attack.requests[number % len(attack.requests)])
            for attack in attacks for number in range(attack.connection_count)]

    def run(self, should_stop):
        """Returns how often each attack got each status and error code."""
        while not should_stop():
            closed, self.closed = self.closed, []
            for connection in closed:
                self.connect(connection)
            for connection in [each for each in self.open.values() if each.attack.slow_byte_count]:
                connection.allowed = min(connection.allowed + 1024, len(connection.request))
                self.send(connection)
            end = time.monotonic() + TICK
            while (left := end - time.monotonic()) > 0:
                for descriptor, events in self.poll.poll(left):
                    connection = self.open[descriptor]
                    self.send(connection) if events == select.EPOLLOUT else self.receive(connection)
        return self.outcomes

    def connect(self, connection):
        connection.socket = socket.socket(type=socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        if not connection.attack.reads:
            connection.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        connection.socket.bind((self.source, 0))
        connection.socket.connect_ex(("127.0.0.1", self.port))
        self.open[connection.socket.fileno()] = connection
        self.poll.register(connection.socket, 0)
        self.begin(connection)

    def begin(self, connection):
        connection.sent, connection.received, connection.left = 0, b"", None
        connection.allowed = len(connection.request) - connection.attack.slow_byte_count
        self.send(connection)

    def send(self, connection):
        try:
            connection.sent += connection.socket.send(connection.request[connection.sent:connection.allowed])
        except OSError:
            pass  # Either the socket is full, or reading finds out why it was closed.
        self.poll.modify(connection.socket, select.EPOLLIN | select.EPOLLOUT * (connection.sent < connection.allowed))

    def receive(self, connection):
        try:
            data = connection.socket.recv(1 << 16)
        except OSError:
            data = b""
        if not data:
            return self.close(connection)
        if connection.left is not None:
            connection.left -= len(data)
        else:
            connection.received += data
            head = HEAD.match(connection.received)
            if not head:
                return
            status, length = int(head[1]), LENGTH.search(head[2])
            left = head.end() + (int(length[1]) if length else 0) - len(connection.received)
            if status >= 400 and left > 0:
                return
            code = CODE.search(connection.received) if status >= 400 else None
            self.outcomes[connection.attack.name, status, code[1].decode() if code else ""] += 1
            if status < 400 and not connection.attack.reads:
                return self.poll.modify(connection.socket, 0)
            if b"Connection: close" in head[2] or connection.sent < len(connection.request):
                return self.close(connection)
            connection.left = left
        if connection.left <= 0:
            self.begin(connection)

    def close(self, connection):
        del self.open[connection.socket.fileno()]
        connection.socket.close()
        self.closed.append(connection)
