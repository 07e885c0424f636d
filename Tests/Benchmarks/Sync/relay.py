"""A home line on loopback: TCP relays that share one delay and one rate in each direction.

It has no loss and no slow start. A new connection waits for one round trip, as for TCP's handshake.
"""

import asyncio
import collections
import contextlib
import threading

ROUND_TRIP = 0.040
BYTES_PER_SECOND = 100e6 / 8
# A sender is held back when the line has this many seconds of data waiting.
QUEUE_SECONDS = 0.030


class Line:
    def __init__(self):
        self.byte_counts, self.free_at = collections.Counter(), collections.Counter()
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def port_for(self, target):
        """Returns a port that leads over the line to the port `target`."""
        async def connect(reader, writer):
            with contextlib.suppress(OSError):
                await asyncio.sleep(ROUND_TRIP)
                far_reader, far_writer = await asyncio.open_connection("127.0.0.1", target)
                await asyncio.gather(self.carry(reader, far_writer, "up"), self.carry(far_reader, writer, "down"))
            writer.close()

        server = asyncio.run_coroutine_threadsafe(asyncio.start_server(connect, "127.0.0.1", 0), self.loop).result()
        return server.sockets[0].getsockname()[1]

    async def carry(self, reader, writer, direction):
        in_flight = asyncio.Queue(maxsize=256)

        async def deliver():
            while packet := await in_flight.get():
                await asyncio.sleep(packet[0] - self.loop.time())
                with contextlib.suppress(OSError):
                    if not writer.is_closing():
                        writer.write(packet[1])
                        await writer.drain()
            writer.close()

        delivery = asyncio.create_task(deliver())
        with contextlib.suppress(OSError):
            while data := await reader.read(64 << 10):
                self.byte_counts[direction] += len(data)
                sent = self.free_at[direction] = max(self.free_at[direction], self.loop.time()) + len(data) / BYTES_PER_SECOND
                await in_flight.put((sent + ROUND_TRIP / 2, data))
                await asyncio.sleep(sent - QUEUE_SECONDS - self.loop.time())
        await in_flight.put(None)
        await delivery
