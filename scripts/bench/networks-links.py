"""Emulates an access link for each client of `networks`, between TUN devices. Not every kernel has netem.

Client hosts are 10.82.HOST.x behind the device ethHOST; the node is behind eth0. The destination selects the links, so one browser can hold many clients:
client A reaches client B at 10.(100+A).0.B, and the node at 10.(100+A).0.254. Addresses are rewritten so that their sum, and thus each checksum, stays the same.

Each line on stdin sets one link: {"link": A, "nat": 0, "up": SHAPE, "down": SHAPE}. See Shape.
"""
import fcntl
import heapq
import itertools
import json
import os
import random
import select
import socket
import struct
import time
from typing import Callable, NamedTuple

TUNSETIFF, IFF_TUN_NO_PI = 0x400454CA, 0x1001
HOSTS, LINKS, NODE = 82, 100, 254
PROTOCOL, SOURCE, DESTINATION, UDP_CHECKSUM = 9, 12, 16, 26
Step = Callable[[bytearray, float], None]


class Shape(NamedTuple):
    delay_ms: float = 0
    kbps: float = 1e6
    queue_ms: float = 400
    loss: float = 0  # a ratio
    burst: float = 1  # mean packets in a burst; 1: independent losses


class Leg:
    """A tail-drop queue, then loss by Gilbert's model, then a constant delay."""

    def __init__(self, seed: str) -> None:
        self.shape = Shape()
        self.random = random.Random(seed)
        self.losing = False
        self.queue: list[tuple[bytearray, Step]] = []
        self.queued_bytes = 0

    def send(self, packet: bytearray, now: float, then: Step) -> None:
        if self.queued_bytes * 8 <= self.shape.kbps * self.shape.queue_ms:
            self.queue.append((packet, then))
            self.queued_bytes += len(packet)
            if len(self.queue) == 1:
                self.transmit(now)

    def transmit(self, now: float) -> None:
        packet = self.queue[0][0]
        schedule(now + len(packet) * 8 / self.shape.kbps / 1000, self.transmitted, packet)

    def transmitted(self, packet: bytearray, now: float) -> None:
        then = self.queue.pop(0)[1]
        self.queued_bytes -= len(packet)
        loss, burst = self.shape.loss, self.shape.burst
        if burst > 1 and loss < 1:
            loss = 1 - 1 / burst if self.losing else loss / (1 - loss) / burst
        self.losing = self.random.random() < loss
        if not self.losing:
            schedule(now + self.shape.delay_ms / 1000, then, packet)
        if self.queue:
            self.transmit(now)


class Link:
    def __init__(self, number: int) -> None:
        self.up, self.down, self.nat = Leg(f"up {number}"), Leg(f"down {number}"), 0


def schedule(due: float, step: Step, packet: bytearray) -> None:
    heapq.heappush(timers, (due, next(order), step, packet))


def translate(packet: bytearray, address: int, by: int) -> None:
    packet[address + 1] += by
    packet[address + 3] -= by


def from_client(packet: bytearray, now: float) -> None:
    if link := links.get(packet[DESTINATION + 1] - LINKS):
        link.up.send(packet, now, after_uplink)


def after_uplink(packet: bytearray, now: float) -> None:
    sender, receiver = packet[DESTINATION + 1] - LINKS, packet[DESTINATION + 3]
    if receiver == NODE:
        translate(packet, SOURCE, links[sender].nat)
        os.write(devices[0], packet)
    elif receiver in links:
        packet[SOURCE:DESTINATION + 4] = bytes([10, LINKS + receiver, 0, sender]) + packet[SOURCE:DESTINATION]
        links[receiver].down.send(packet, now, to_client)


def from_node(packet: bytearray, now: float) -> None:
    link = links.get(packet[SOURCE + 1] - LINKS)
    if link and packet[DESTINATION + 1] == HOSTS + link.nat:
        translate(packet, DESTINATION, -link.nat)
        if packet[PROTOCOL] == socket.IPPROTO_UDP:
            # Linux gets the checksums of a UDP_SEGMENT batch wrong after NAT, on a device without checksum offload.
            packet[UDP_CHECKSUM:UDP_CHECKSUM + 2] = bytes(2)
        link.down.send(packet, now, to_client)


def to_client(packet: bytearray, _now: float) -> None:
    os.write(devices[packet[DESTINATION + 2]], packet)


def open_device(host: int) -> int:
    device = os.open("/dev/net/tun", os.O_RDWR)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", f"eth{host}".encode(), IFF_TUN_NO_PI))
    return device


def run() -> None:
    commands = open(0, "rb", buffering=0)
    while True:
        # Waking at most once a millisecond for timers saves CPU.
        ready = select.select([0, *devices], [], [], max(0.001, timers[0][0] - time.monotonic()) if timers else None)[0]
        now = time.monotonic()
        while timers and timers[0][0] <= now:
            due, _, step, packet = heapq.heappop(timers)
            step(packet, due)
        for device in ready:
            if device != 0:
                packet = bytearray(os.read(device, 2048))
                if packet[0] >> 4 == 4 and packet[DESTINATION] == 10:
                    (from_node if device == devices[0] else from_client)(packet, now)
            elif line := commands.readline():
                command = json.loads(line)
                link = links[command["link"]]
                link.nat, link.up.shape, link.down.shape = command["nat"], Shape(**command["up"]), Shape(**command["down"])
            else:
                return


timers: list[tuple[float, int, Step, bytearray]] = []
order = itertools.count()
links = {number: Link(number) for number in range(256 - LINKS)}
devices = [open_device(host) for host in range(3)]
print("ready", flush=True)
run()
