"""Delays the packets between the zones of `cluster/lab`. Unlike `netem`, it needs no kernel module."""

import collections
import fcntl
import os
import select
import struct
import subprocess
import threading
import time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x1, 0x1000


class WideArea:
    """Routes each node's packets for other zones through a tunnel device, and relays them later."""

    def __init__(self, zones, round_trip):
        self.zones, self.round_trip = zones, round_trip
        self.lost_zone = None
        self.received = collections.Counter()  # the bytes that each node has got from other zones
        self.tunnels = {node: self.connect(node) for node in zones}
        threading.Thread(target=self.relay, daemon=True).start()

    def connect(self, node):
        network, space, device = os.environ["LAB_NETWORK"], f"cairn-lab-{node}", f"wan{node}"
        tunnel = os.open("/dev/net/tun", os.O_RDWR)
        fcntl.ioctl(tunnel, TUNSETIFF, struct.pack("16sH22x", device.encode(), IFF_TUN | IFF_NO_PI))
        commands = [f"link set {device} netns {space}", f"-n {space} link set {device} mtu 60000 up"]
        commands += [f"-n {space} route add {network}.{other} dev {device} src {network}.{node}"
                     for other, zone in self.zones.items() if zone != self.zones[node]]
        for command in commands:
            subprocess.run(["ip", *command.split()], check=True)
        return tunnel

    def relay(self):
        packets = collections.deque()
        while True:
            wait = max(0, packets[0][0] - time.monotonic()) if packets else None
            for tunnel in select.select(self.tunnels.values(), [], [], wait)[0]:
                packet = os.read(tunnel, 1 << 16)
                if packet[0] >> 4 == 4:
                    packets.append((time.monotonic() + self.round_trip / 2, packet))
            while packets and packets[0][0] <= time.monotonic():
                packet = packets.popleft()[1]
                source, target = packet[15], packet[19]  # the last bytes of the IPv4 addresses
                if self.lost_zone not in (self.zones[source], self.zones[target]):
                    self.received[target] += len(packet)
                    os.write(self.tunnels[target], packet)
