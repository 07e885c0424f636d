"""A load balancer in front of the three nodes, as an operator would run one."""

import asyncio
import contextlib
import itertools
import threading

from harness.cluster import PORT, TLS


class Balancer:
    """Passes each connection to the next node that accepts it.

    `offset` selects the nodes' port: 0 for the web page's, and 5 for that of S3. If `is_plain`, clients speak plain
    HTTP to the balancer. Otherwise their TLS connection reaches the node.
    """

    def __init__(self, offset=0, is_plain=False):
        self.offset, self.is_plain = offset, is_plain
        self.nodes, self.writers = itertools.cycle([1, 2, 3]), set()
        self.bytes_up = self.bytes_down = 0
        self.trap, self.is_closed = None, False

    def __enter__(self):
        self.loop = asyncio.new_event_loop()
        # The loop never runs in the test's thread, where Playwright may have one.
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self.thread.start()
        self.server = asyncio.run_coroutine_threadsafe(asyncio.start_server(self.serve, "127.0.0.1", 0), self.loop).result()
        self.address = f"127.0.0.1:{self.server.sockets[0].getsockname()[1]}"
        self.url = f"{'http' if self.is_plain else 'https'}://{self.address}"
        return self

    def __exit__(self, *error):
        async def stop():
            self.server.close()
            self.cut_off()
            await asyncio.gather(*asyncio.all_tasks() - {asyncio.current_task()}, return_exceptions=True)

        asyncio.run_coroutine_threadsafe(stop(), self.loop).result()
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join()
        self.loop.close()

    def after(self, byte_count, action):
        """Calls `action(node)` once so many more bytes have passed. `node` is handling the last of them."""
        self.trap = self.bytes_up + self.bytes_down + byte_count, action

    def cut_off(self, node=None):
        """Ends all connections, and drops new ones while `is_closed` stays true."""
        self.is_closed = True
        for writer in self.writers:
            writer.transport.abort()

    async def serve(self, reader, writer):
        for node in [next(self.nodes) for _ in range(4)] * (not self.is_closed):
            with contextlib.suppress(OSError):
                node_reader, node_writer = await asyncio.open_connection(
                    "127.0.0.1", PORT + 10 * node + self.offset, ssl=TLS if self.is_plain else None)
                break
        else:
            return writer.transport.abort()
        self.writers |= {writer, node_writer}
        if self.is_closed:
            self.cut_off()
        await asyncio.gather(self.copy(reader, node_writer, node, True), self.copy(node_reader, writer, node, False))
        self.writers -= {writer, node_writer}

    async def copy(self, reader, writer, node, is_up):
        with contextlib.suppress(OSError):
            while data := await reader.read(1 << 18):
                self.bytes_up += len(data) * is_up
                self.bytes_down += len(data) * (not is_up)
                if self.trap and self.bytes_up + self.bytes_down >= self.trap[0]:
                    action, self.trap = self.trap[1], None
                    action(node)
                writer.write(data)
                await writer.drain()
        writer.close()
