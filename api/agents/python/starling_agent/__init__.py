"""Joins a Starling call, and listens and speaks in 16-bit mono PCM. See docs/agents.md."""

import asyncio
import collections
import contextlib
import functools
import itertools
import json
import logging
import math
import struct
import time
from collections.abc import AsyncIterator, Iterable, Sequence
from types import SimpleNamespace
from typing import Any, Literal

import av
import websockets

from ._connection import Closed, Connector, Socket

__all__ = ["Agent", "Closed", "connect"]

_AUDIO, _CLEAR, _MARK, _MESSAGE, _SPEAKING = range(1, 6)
_LIVE = 0x80
_ID_END = 27
_OPUS_RATE = 48000
_FRAME_BYTES = 1920  # 20 ms
_MAX_AUDIO_EVENTS = 1000
_MAX_EVENTS = 10_000
_MAX_SECONDS = 120  # what a node queues
_LIVE_BACKLOG_SECONDS, _LIVE_WINDOW_SECONDS = 0.24, 0.5  # a node skips live audio beyond a backlog that has stood for this long
_MAX_DECODERS = 500
_MAX_FLOAT = 8  # mixing overshoots 1 and is clipped; a larger sample has another scale
_MAX_CHANNELS = 8
_FILE_MAGICS = (b"RIFF", b"OggS", b"fLaC", b"ID3\x03", b"ID3\x04")
_FRAME_MS = (10, 20, 40, 60) * 3 + (10, 20) * 2 + (2.5, 5, 10, 20) * 4  # by configuration, RFC 6716 section 3.1


@contextlib.asynccontextmanager
async def connect(url: str | Sequence[str], channel: str, token: str | None = None, *, sample_rate: int = 48000, receive_rate: int | None = None,
                  labels: Iterable[str] = (), reconnect: bool = False, max_offline: float = 60, **fields: Any) -> AsyncIterator["Agent"]:
    """Joins a channel. `labels` are the data channels to use; further arguments are sent as fields of `connect`."""
    request = {"type": "connect", "role": "sendrecv", "channel_id": channel, "sora_client": "Starling Agent Python",
               "data_channels": [{"label": label, "direction": "sendrecv"} for label in labels], **fields}
    if token:
        request["metadata"] = {**request.get("metadata", {}), "access_token": token}
    connector = Connector([url] if isinstance(url, str) else list(url), request, reconnect, max_offline)
    agent = Agent(connector, *await connector.open(), sample_rate, receive_rate or sample_rate)
    try:
        yield agent
    finally:
        await agent._leave()


def _opus(mode: Literal["r", "w"]) -> av.AudioCodecContext:
    codec = av.CodecContext.create("libopus", mode)
    codec.sample_rate, codec.layout, codec.format = _OPUS_RATE, "mono", "s16"
    if mode == "w":
        codec.bit_rate, codec.options = 32000, {"application": "voip"}
    return codec


def _opus_ms(packet: bytes) -> float:
    toc, count = bytes(packet[:2]).ljust(2, b"\0")
    return _FRAME_MS[toc >> 3] * (1, 2, 2, count & 63)[toc & 3]


def _frame(pcm: bytes, rate: int) -> av.AudioFrame:
    frame = av.AudioFrame(format="s16", layout="mono", samples=len(pcm) // 2)
    frame.planes[0].update(pcm)
    frame.sample_rate = rate
    return frame


def _pcm(frames: Iterable[av.AudioFrame]) -> bytes:
    return b"".join(bytes(frame.planes[0])[:2 * frame.samples] for frame in frames)


def _to_s16le(pcm: Any) -> bytes:
    """Converts an array by its item type. Bytes have no type, and are taken as they are."""
    try:
        view = memoryview(pcm)
    except TypeError:
        return bytes(pcm)
    if view.itemsize == 1:
        return view.tobytes()
    order, kind = view.format[:-1], view.format[-1]
    if kind not in "hHefd":
        raise TypeError(f"samples of type {getattr(pcm, 'dtype', view.format)} (expected: int16 or float); convert them first")
    axes = [size for size in view.shape or () if size > 1]
    if len(axes) > 1 and (axes[0] == 2 or axes[-1] <= _MAX_CHANNELS):
        raise ValueError(f"audio of shape {view.shape} (expected: mono); average the channels first")
    samples: Sequence[Any] = struct.unpack(f"{order}{view.nbytes // view.itemsize}{kind.lower()}", view.tobytes())
    if kind in "efd":
        for sample in samples:
            if not abs(sample) <= _MAX_FLOAT:
                raise ValueError(f"float sample {sample} (expected: -1 to 1); scale the audio, or pass it as int16")
        samples = [max(-32768, min(32767, round(sample * 32768))) for sample in samples]
    return struct.pack(f"<{len(samples)}h", *samples)


class Agent:
    """Iterate over it for events. The iteration and all methods raise Closed when the connection has ended."""

    def __init__(self, connector: Connector, socket: Socket, connected: dict[str, Any], sample_rate: int, receive_rate: int) -> None:
        self._connector = connector
        self._rate = sample_rate
        self._decoder = functools.lru_cache(_MAX_DECODERS)(
            lambda speaker: (_opus("r"), av.AudioResampler("s16", "mono", receive_rate)))
        self._events: collections.deque[dict[str, Any]] = collections.deque(maxlen=_MAX_EVENTS)
        self._arrived = asyncio.Event()
        self._ids = itertools.count(1)
        self._replies: dict[int, asyncio.Future[Any]] = {}
        self._clears: collections.deque[int] = collections.deque()
        self._warn_once = functools.cache(logging.getLogger(__name__).warning)
        self._queued: collections.deque[tuple[float, float, bool]] = collections.deque()  # for each packet: when it will have been played, its ms, and `live`
        self._caught_up = 0.0  # when live audio last found no excess backlog
        self._refusal: Closed | None = None
        self._use(socket, connected)
        self._reset()
        self._reader = asyncio.create_task(self._run())
        self._reader.add_done_callback(lambda _: self._arrived.set())

    def _use(self, socket: Socket, connected: dict[str, Any]) -> None:
        self._socket = socket
        self.connection_id: str = connected["connection_id"]
        self.client_id: str = connected.get("client_id", self.connection_id)

    @property
    def queued_seconds(self) -> float:
        """An estimate of the audio that the node has yet to play."""
        return max(0, self._queued[-1][0] - time.monotonic()) if self._queued else 0

    def _take_unplayed_ms(self) -> int:
        """Audio counts as played only if the node was heard after its time."""
        unplayed = sum(ms for end, ms, _ in self._queued if end > self._socket.heard)
        self._queued.clear()
        return round(unplayed)

    def _reset(self) -> None:
        self._encoder = _opus("w")
        self._resampler = av.AudioResampler("s16", "mono", _OPUS_RATE)
        self._odd_byte = b""
        self._unsent = bytearray()
        self._unmarked = self._has_gap = False

    async def say(self, pcm: Any, *, live: bool = False) -> None:
        """Queues mono PCM: 16-bit bytes, or an array of int16 or of floats from -1 to 1. Set `live` if it is produced in real time."""
        pcm = self._odd_byte + _to_s16le(pcm)
        if pcm.startswith(_FILE_MAGICS):
            self._warn_once("say() got a WAV, Ogg, FLAC or MP3 file (expected: raw PCM); decode it first")
        if (seconds := len(pcm) / 2 / self._rate) > _MAX_SECONDS:
            raise ValueError(f"{seconds} s of audio (expected: at most {_MAX_SECONDS}); await mark() between parts")
        whole = len(pcm) & ~1
        self._odd_byte = pcm[whole:]
        if whole:
            self._unsent += _pcm(self._resampler.resample(_frame(pcm[:whole], self._rate)))
        while len(self._unsent) >= _FRAME_BYTES:
            frame = bytes(self._unsent[:_FRAME_BYTES])
            del self._unsent[:_FRAME_BYTES]
            samples = memoryview(frame).cast("h")
            rms = math.hypot(*samples) / math.sqrt(len(samples)) / 32768
            for packet in self._encoder.encode(_frame(frame, _OPUS_RATE)):
                await self.say_opus(bytes(packet), round(-20 * math.log10(rms)) if rms else 127, live=live)

    async def say_opus(self, packet: bytes, level: int, *, live: bool = False) -> None:
        """Queues one Opus packet. `level` is in -dBov, from 0 (loudest) to 127."""
        while self._queued and self._queued[0][0] <= self._socket.heard:
            self._queued.popleft()
        if live and (self.queued_seconds <= _LIVE_BACKLOG_SECONDS or time.monotonic() - self._caught_up >= _LIVE_WINDOW_SECONDS):
            while self.queued_seconds > _LIVE_BACKLOG_SECONDS and self._queued[-1][2]:
                self._queued.pop()
            self._caught_up = time.monotonic()
        self._queued.append((time.monotonic() + self.queued_seconds + _opus_ms(packet) / 1000, _opus_ms(packet), live))
        self._unmarked = True
        await self._send(bytes([_AUDIO, min(level, 127) | (_LIVE if live else 0)]) + packet)

    async def mark(self) -> bool:
        """Ends an utterance. Returns True when it has been played, or False if it was cleared, muted, or partly skipped or lost."""
        await self.say(bytes(len(self._odd_byte) + 2 * (self._rate * 30 // 1000)))  # pushes the end out of resampler and encoder
        number = next(self._ids)
        has_gap, self._has_gap, self._unmarked = self._has_gap, False, False
        return bool(await self._ask(number, struct.pack(">BI", _MARK, number))) and not has_gap

    async def clear(self) -> int:
        """Stops speaking. Returns the milliseconds of audio that were dropped."""
        unsent_ms = 20 * len(self._unsent) // _FRAME_BYTES
        self._reset()
        self._clears.append(next(self._ids))
        estimate_ms = self._take_unplayed_ms()
        dropped_ms: int | None = await self._ask(self._clears[-1], bytes([_CLEAR]))
        return unsent_ms + (estimate_ms if dropped_ms is None else dropped_ms)

    async def send(self, label: str, data: str | bytes) -> bool:
        """Sends a string or bytes on a data channel. Returns False, and drops the message, while the agent reconnects."""
        name = label.encode()
        return await self._send(bytes([_MESSAGE, len(name)]) + name + (data.encode() if isinstance(data, str) else data))

    async def call(self, method: str, params: Any = None) -> Any:
        """Calls a JSON-RPC method, such as starling/Choose."""
        number = next(self._ids)
        reply = await self._ask(number, json.dumps({"jsonrpc": "2.0", "id": number, "method": method, "params": params}))
        if reply is None:
            raise RuntimeError(f"{method}: the agent has reconnected, and the call may not have run")
        if "error" in reply:
            raise RuntimeError(f"{method}: {reply['error']['message']}")
        return reply["result"]

    async def __aiter__(self) -> AsyncIterator[SimpleNamespace]:
        while self._events or not self._reader.done():
            if not self._events:
                self._arrived.clear()
                await self._arrived.wait()
                continue
            event = SimpleNamespace(**self._events.popleft())
            if event.type == "audio":
                decoder, resampler = self._decoder(event.speaker)
                try:
                    event.pcm = b"".join(_pcm(resampler.resample(frame)) for frame in decoder.decode(av.Packet(event.opus)))
                except av.FFmpegError:
                    self._warn_once("dropping audio that is not valid Opus; check whether a participant encrypts it")
                    continue  # no participant may end the agent by sending a damaged packet
            yield event
        raise self._closed()

    async def _leave(self) -> None:
        self._connector.reconnect = False
        try:
            with contextlib.suppress(websockets.ConnectionClosed):
                await self._socket.send('{"type":"disconnect"}')
            await self._socket.close()
        finally:
            self._reader.cancel()
            self._socket.transport.abort()
        await asyncio.wait([self._reader])

    def _closed(self) -> Closed:
        return self._refusal or Closed(self._socket.close_code, self._socket.close_reason)

    async def _send(self, message: str | bytes) -> bool:
        try:
            await self._socket.send(message)
        except websockets.ConnectionClosed:
            if self._reader.done() or not (self._connector.reconnect and self._closed().temporary):
                raise self._closed() from None
            return False
        return True

    async def _ask(self, number: int, message: str | bytes) -> Any:
        """Returns None, after the reconnection, if the connection was lost before the reply."""
        reply = self._replies[number] = asyncio.get_running_loop().create_future()
        try:
            await self._send(message)
            await asyncio.wait([reply, self._reader], return_when=asyncio.FIRST_COMPLETED)
        finally:
            del self._replies[number]
        if not reply.done():
            raise self._closed()
        return reply.result()

    def _resolve(self, number: int, value: Any) -> None:
        if number in self._replies and not self._replies[number].done():
            self._replies[number].set_result(value)

    async def _run(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            discovery = tasks.create_task(self._connector.discover())
            try:
                await self._read()
                while self._connector.reconnect and self._closed().temporary:
                    await self._reconnect(self._closed())
                    await self._read()
            except Closed as refusal:
                self._refusal = refusal
            discovery.cancel()

    async def _reconnect(self, cause: Closed) -> None:
        self._events.append(dict(type="reconnecting", code=cause.code, reason=cause.reason))
        self._arrived.set()
        connection = await self._connector.reopen(cause)
        unplayed_ms = self._take_unplayed_ms()
        self._has_gap |= self._unmarked and unplayed_ms > 0
        self._use(*connection)
        self._clears.clear()
        for number in self._replies:
            self._resolve(number, None)
        self._events.append(dict(type="reconnected", unplayed_ms=unplayed_ms))
        self._arrived.set()

    async def _read(self) -> None:
        with contextlib.suppress(websockets.ConnectionClosed):
            async for message in self._socket:
                if len(self._events) >= _MAX_AUDIO_EVENTS:
                    self._warn_once(f"dropping incoming audio: {_MAX_AUDIO_EVENTS} events are unread; iterate faster, or use the role sendonly")
                if isinstance(message, bytes):
                    self._on_binary(message)
                elif "jsonrpc" in (fields := json.loads(message)):
                    self._resolve(fields["id"], fields)
                elif self._connector.reconnect and "starling_session_token" in fields:
                    self._connector.resume["session_token"] = fields["starling_session_token"]
                else:
                    self._events.append(fields)
                self._arrived.set()

    def _on_binary(self, frame: bytes) -> None:
        kind, sender, body = frame[0], frame[1:_ID_END].decode("latin-1"), frame[_ID_END:]
        if kind == _CLEAR:
            self._resolve(self._clears.popleft(), int.from_bytes(frame[1:5]))
        elif kind == _MARK:
            self._resolve(*struct.unpack_from(">I?", frame, 1))
        elif kind == _SPEAKING:
            self._events.append(dict(type="speaking", speaker=sender, speaking=body[0] == 1))
        elif kind == _MESSAGE:
            self._events.append(dict(type="message", sender=sender, label=body[1:1 + body[0]].decode(), data=body[1 + body[0]:]))
        elif kind == _AUDIO and len(self._events) < _MAX_AUDIO_EVENTS:
            self._events.append(dict(type="audio", speaker=sender, timestamp=int.from_bytes(body[:4]), level=body[4], opus=body[5:]))
