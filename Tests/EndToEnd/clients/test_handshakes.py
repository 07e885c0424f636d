"""What a TLS handshake with a distant client costs."""

import contextlib
import socket
import ssl
import time

import pytest

from harness.cluster import TLS

pytestmark = pytest.mark.smoke


def test_a_handshake_takes_one_round_trip_and_no_cpu_while_it_waits(start_cluster):
    cluster = start_cluster()
    cpu_clock = ~int((cluster.folder / "1/pid").read_text()) << 3 | 2
    incoming, outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
    tls = TLS.wrap_bio(incoming, outgoing)

    with socket.create_connection(("127.0.0.1", cluster.port + 10), timeout=60) as connection:
        def finish(step):
            while True:
                with contextlib.suppress(ssl.SSLWantReadError):
                    return step()
                assert not outgoing.pending, "the server wants another round trip"
                assert incoming.write(connection.recv(1 << 16))

        with contextlib.suppress(ssl.SSLWantReadError):
            tls.do_handshake()
        connection.sendall(outgoing.read(50))
        before = time.clock_gettime(cpu_clock)
        time.sleep(2)
        assert time.clock_gettime(cpu_clock) - before < 0.4
        connection.sendall(outgoing.read())
        finish(tls.do_handshake)
        tls.write(b"GET /health/live HTTP/1.1\r\nHost: cairn\r\n\r\n")
        connection.sendall(outgoing.read())
        assert finish(tls.read).startswith(b"HTTP/1.1 200")
